/**
 * Bundles the engine for the test suites. The bundle loads faster than the engine's files, and
 * simulates faster too, because it gets the same optimizations as the page and the package.
 * `scripts/test/loadSources.mjs` then replaces each of those files by its exports from the bundle.
 */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { ROOT } from '../../bin/run.mjs';
import { cachedBundle, singleFileConfig } from '../build/cachedBundle.mjs';

/** These folders import only each other, so no module exists both inside and outside the bundle. */
const FOLDERS = [
  'src/model/base',
  'src/model/protocol',
  'src/model/formats/setup',
  'src/simulator/shell',
  'src/simulator/engine',
  'src/simulator/lab',
];
const ENTRY = '.build/engineModules.ts';

/** @returns {Promise<string>} the bundle's folder, which is the value for `SLOTSCOPE_ENGINE_BUNDLE` */
export function bundleEngine() {
  writeEntry();
  const sources = [ENTRY, 'scripts/test/bundleEngine.mjs', ...FOLDERS];
  const loadConfig = () => singleFileConfig('engine', ENTRY);
  return cachedBundle('engine', sources, loadConfig, (folder) => {
    storeNamespacesAsDictionaries(folder);
    return listExports(folder);
  });
}

/** The entry point exports one table of modules, because V8 does not treat an exported function as a constant. */
function writeEntry() {
  const paths = FOLDERS.flatMap((folder) =>
    readdirSync(join(ROOT, folder), { recursive: true, encoding: 'utf8' })
      .filter((file) => file.endsWith('.ts'))
      .map((file) => `${folder}/${file.replaceAll('\\', '/')}`),
  ).toSorted();
  const imports = paths.map((path, index) => `import * as m${index} from '../${path}';`);
  const table = paths.map((path, index) => `'${path}': m${index}`).join(',\n');
  mkdirSync(join(ROOT, '.build'), { recursive: true });
  writeFileSync(join(ROOT, ENTRY), `${imports.join('\n')}\nexport const modules = {${table}};\n`);
}

/**
 * The bundler builds each module's namespace from `{}`. V8 remembers only 1536 hidden classes that
 * begin there, so the namespaces would leave none for the engine's objects to share.
 *
 * @param {string} folder
 */
function storeNamespacesAsDictionaries(folder) {
  const path = join(folder, 'engine.mjs');
  const code = readFileSync(path, 'utf8');
  writeFileSync(path, code.replace('let target = {};', 'let target = Object.create(null);'));
}

/** @param {string} folder */
async function listExports(folder) {
  /** @type {{ modules: Record<string, object> }} */
  const { modules } = await import(pathToFileURL(join(folder, 'engine.mjs')).href);
  const names = Object.entries(modules).map(([path, module]) => [path, Object.keys(module)]);
  writeFileSync(join(folder, 'exports.json'), JSON.stringify(Object.fromEntries(names)));
}
