import AxeBuilder from '@axe-core/playwright';
import type { Page } from '@playwright/test';

/**
 * Prepares an accessibility check that runs all rules but describes only the violations. Legacy mode
 * avoids a second page, which is needed only to check cross-origin frames.
 */
export function axeOf(page: Page): AxeBuilder {
  return new AxeBuilder({ page }).options({ resultTypes: ['violations'] }).setLegacyMode();
}
