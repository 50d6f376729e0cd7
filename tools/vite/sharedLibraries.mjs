/**
 * Vite plugins that keep one copy of the large parsers. The page, its worker and `slotscope check` are
 * separate builds, so each would otherwise contain its own.
 */
import { createHash } from 'node:crypto';
import { join } from 'node:path';
import { ROOT } from '../../bin/run.mjs';

/**
 * The exports that the project uses. The package's build fails if it imports another one.
 *
 * @type {ReadonlyMap<string, string>}
 */
const SHARED_LIBRARIES = new Map([
  ['acorn', 'parse'],
  ['re2js', 'RE2JS'],
  ['unbash', 'parse'],
  ['yaml', 'isAlias, isMap, isScalar, isSeq, LineCounter, parseAllDocuments, stringify, visit'],
]);

const PREFIX = '\0library:';

/** @type {Map<string, ReturnType<typeof bundleLibrary>>} */
const bundles = new Map();

/**
 * Makes the page or the worker import each library from its own file in `assets`.
 *
 * @returns {import('vite').Plugin}
 */
export function sharedLibraries() {
  return {
    name: 'slotscope:shared-libraries',
    apply: 'build',
    enforce: 'pre',
    resolveId: {
      filter: { id: new RegExp(`^(?:${[...SHARED_LIBRARIES.keys()].join('|')})$`) },
      async handler(name) {
        const bundle = bundles.get(name) ?? bundleLibrary(name);
        bundles.set(name, bundle);
        return { id: `./${(await bundle).file}`, external: true, moduleSideEffects: false };
      },
    },
    async generateBundle() {
      if (this.environment.config.isWorker) return;
      for (const { file, code } of await Promise.all(bundles.values()))
        this.emitFile({ type: 'asset', fileName: `assets/${file}`, source: code });
    },
  };
}

/**
 * Returns the modules of the libraries that a build has emitted.
 *
 * @param {import('vite').Rolldown.OutputBundle} bundle
 */
export async function findLibraryModules(bundle) {
  const libraries = await Promise.all(bundles.values());
  return libraries.flatMap(({ file, modules }) => (`assets/${file}` in bundle ? modules : []));
}

/**
 * Makes the package's programs load the page's files.
 *
 * @returns {import('vite').Plugin}
 */
export function librariesOfPage() {
  const loader = JSON.stringify(join(ROOT, 'bin/loadLibrary.mjs'));
  return replaceModules(
    '',
    (name) => `import { loadLibrary } from ${loader};
      export const { ${SHARED_LIBRARIES.get(name)} } = loadLibrary('${name}');`,
  );
}

/** @param {string} name */
async function bundleLibrary(name) {
  const { build } = await import('vite');
  const result = await build({
    configFile: false,
    root: ROOT,
    logLevel: 'warn',
    plugins: [
      replaceModules('entry:', () => `export { ${SHARED_LIBRARIES.get(name)} } from '${name}';`),
    ],
    build: {
      write: false,
      target: 'es2023',
      rolldownOptions: {
        input: `entry:${name}`,
        preserveEntrySignatures: 'strict',
        output: { format: 'iife', name: 'library' },
        checks: { pluginTimings: false },
      },
    },
  });
  const [chunk] = /** @type {import('vite').Rolldown.RolldownOutput} */ (result).output;
  const code = `${chunk.code}\nexport const { ${SHARED_LIBRARIES.get(name)} } = library;`;
  const hash = createHash('sha256').update(code).digest('hex').slice(0, 8);
  return { file: `library-${name}-${hash}.js`, code, modules: chunk.moduleIds };
}

/**
 * @param {string} scheme what precedes a library's name in the imports to replace
 * @param {(name: string) => string} write returns the code of the replacement
 * @returns {import('vite').Plugin}
 */
function replaceModules(scheme, write) {
  return {
    name: 'slotscope:replace-libraries',
    enforce: 'pre',
    resolveId: {
      filter: { id: new RegExp(`^${scheme}(?:${[...SHARED_LIBRARIES.keys()].join('|')})$`) },
      handler: (id) => PREFIX + id.slice(scheme.length),
    },
    load: {
      filter: { id: /library:/ },
      handler: (id) => ({ code: write(id.slice(PREFIX.length)), moduleSideEffects: false }),
    },
  };
}
