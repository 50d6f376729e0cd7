/**
 * A Vite plugin: the comparison with real servers is plain JSON in the sources and gzip in the built page, where it
 * would else be a twelfth of the package. Its name ends in `.bin`, so that no host unpacks it on the way.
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
