/** A Vite plugin that compresses the JSON files that the page fetches with `fetchPackedJson`. */
import { deflateRawSync } from 'node:zlib';

/** @param {{ names: readonly string[] }} asset */
function isJson({ names }) {
  return names.some((name) => name.endsWith('.json'));
}

/** @returns {import('vite').Plugin} */
export function packJson() {
  return {
    name: 'slotscope:pack-json',
    apply: 'build',
    config: () => ({
      build: {
        rolldownOptions: {
          output: {
            assetFileNames: (asset) =>
              `assets/[name]-[hash]${isJson(asset) ? '.bin' : '[extname]'}`,
          },
        },
      },
    }),
    generateBundle(_options, bundle) {
      for (const file of Object.values(bundle))
        if (file.type === 'asset' && isJson(file))
          file.source = deflateRawSync(file.source, { level: 9 });
    },
  };
}
