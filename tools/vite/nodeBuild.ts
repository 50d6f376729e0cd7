import type { InlineConfig } from 'vite';
import { CONSTANTS, constantFunctions } from './constantFunctions.mjs';

/** The options that the package and the bundles of the tools share. */
export const NODE_BUILD: InlineConfig = {
  plugins: [constantFunctions()],
  publicDir: false,
  build: {
    ssr: true,
    target: 'node26',
    rolldownOptions: {
      ...CONSTANTS,
      // On a busy machine, these warnings would be mixed into the program's own output.
      checks: { pluginTimings: false },
    },
  },
};
