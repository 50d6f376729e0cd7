import type { Page } from '@playwright/test';

/**
 * Waits until no card is gliding. Playwright takes an element for stable if it has the same box in two
 * frames, which is also true of a transition that is still waiting for the compositor to start it.
 */
export async function waitForCards(page: Page): Promise<void> {
  await page.waitForFunction(() =>
    Array.from(document.querySelectorAll('[data-card], [data-testid="band"]')).every(
      (part) => part.getAnimations({ subtree: !part.hasAttribute('data-card') }).length === 0,
    ),
  );
}
