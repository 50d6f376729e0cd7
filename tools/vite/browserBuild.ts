import type { BuildEnvironmentOptions } from 'vite';

/** The options that the playground and the site share. */
export const BROWSER_BUILD = {
  target: 'es2025',
  reportCompressedSize: false,
  // test/e2e/firstLoad.test.ts enforces the sizes instead.
  chunkSizeWarningLimit: Infinity,
  rolldownOptions: {
    checks: { pluginTimings: false, moduleLevelDirective: false },
    experimental: { lazyBarrel: true },
  },
} satisfies BuildEnvironmentOptions;
