/**
 * A Vite plugin that lists the licences of all bundled packages. Vite's own list omits workers,
 * because they are separate builds.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

const PACKAGE_FOLDER = /^[^\0]*\/node_modules\/(?:@[^/]+\/)?[^/]+(?=\/)/;

/** Credits for bundled code that a package's own licence file does not mention. */
const CREDITS = new Map([
  [
    'gifenc',
    `The colour quantizer of gifenc is modified from PnnQuant.js (https://github.com/mcychan/PnnQuant.js),
which is now published under the Mozilla Public License 2.0 (https://mozilla.org/MPL/2.0/).
The quantizer's source is src/pnnquant2.js in the gifenc package.

Copyright (C) 2004-2019 Mark Tyler and Dmitry Groshev
Copyright (c) 2018-2021 Miller Cy Chan`,
  ],
]);

/**
 * @param {string} fileName the list, which has a level-2 heading for each package
 * @returns {import('vite').Plugin}
 */
export function listLicenses(fileName) {
  /** @type {string[]} */
  const workerModules = [];
  /** @type {import('vite').Plugin} */
  const recordWorker = {
    name: 'slotscope:record-worker-modules',
    generateBundle: (_, bundle) => void workerModules.push(...modulesOf(bundle)),
  };
  return {
    name: 'slotscope:list-licenses',
    apply: 'build',
    config: () => ({ worker: { plugins: () => [recordWorker] } }),
    generateBundle: {
      order: 'post',
      handler(_, bundle) {
        const modules = [...modulesOf(bundle), ...workerModules];
        const folders = new Set(modules.flatMap((id) => PACKAGE_FOLDER.exec(id) ?? []));
        this.emitFile({ type: 'asset', fileName, source: formatList([...folders].toSorted()) });
      },
    },
  };
}

/** @param {import('vite').Rolldown.OutputBundle} bundle */
function modulesOf(bundle) {
  return Object.values(bundle).flatMap((file) => (file.type === 'chunk' ? file.moduleIds : []));
}

/**
 * Packages with identical licence texts share one copy.
 *
 * @param {readonly string[]} folders
 */
function formatList(folders) {
  const sections = [...Map.groupBy(folders.map(readLicense), ({ text }) => text)].map(
    ([text, packages]) => `${packages.map(({ heading }) => heading).join('\n')}\n\n${text}\n`,
  );
  return ['# Licenses\n\nThe page bundles these packages:\n', ...sections].join('\n');
}

/** @param {string} folder */
function readLicense(folder) {
  const { name, version, license } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
  const texts = readdirSync(folder, { withFileTypes: true })
    .filter((file) => file.isFile() && /^(?:licen[cs]e|copying|notice)/i.test(file.name))
    .map((file) => readFileSync(join(folder, file.name), 'utf8').trim());
  return {
    heading: `## ${name} - ${version}${license ? ` (${license})` : ''}`,
    text: [...texts, CREDITS.get(name) ?? ''].join('\n\n').trim(),
  };
}
