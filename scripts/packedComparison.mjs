/**
 * A Vite plugin that gzips the data that compares the simulator with real servers. Uncompressed,
 * that JSON would make up a twelfth of the package's size. The file name ends in `.bin`, so that no
 * web host decompresses it in transit.
 */
import { gzipSync } from 'node:zlib';

/** @param {{ readonly names: readonly string[] }} asset */
const isComparison = ({ names }) => names.includes('comparison.json');

/** @returns {import('vite').Plugin} */
export function packedComparison() {
  return {
    name: 'slotscope:packed-comparison',
    apply: 'build',
    outputOptions: (options) => ({
      ...options,
      assetFileNames: (asset) =>
        `assets/[name]-[hash]${isComparison(asset) ? '.bin' : '[extname]'}`,
    }),
    generateBundle(_options, bundle) {
      for (const file of Object.values(bundle))
        if (file.type === 'asset' && isComparison(file)) file.source = gzipSync(file.source);
    },
  };
}
