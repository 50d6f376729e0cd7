/** Reads what the page shows from its visible text, so that two visits can be compared. */
import type { Page } from '@playwright/test';

export interface SeenRun {
  readonly view: 'run';
  readonly server: string;
  readonly clock: string;
  readonly isRewound: boolean;
  readonly nodes: readonly string[];
  readonly killed: readonly string[];
  /** The label of the branch menu, or an empty string if the run has only one branch. */
  readonly branch: string;
}

export type Seen =
  | SeenRun
  | { readonly view: 'lesson' | 'compare' | 'manyRuns' | 'busy'; readonly text: string };

/** A run counts as `busy` while it is playing, and a lesson while it is being opened. */
export function screenOf(page: Page): Promise<Seen> {
  return page.evaluate((): Seen => {
    const all = (selector: string): Element[] => [...document.querySelectorAll(selector)];
    const textOf = (selector: string): string =>
      all(selector)
        .map((one) => one.textContent)
        .join('|');
    const labelOf = (selector: string): string =>
      all(selector)[0]?.getAttribute('aria-label') ?? '';
    if (all('[data-testid="compare"]').length > 0)
      return {
        view: 'compare',
        text: textOf('[data-testid="compare"] section h3 ~ :is(mark, button)'),
      };
    if (textOf('[role="dialog"] h2').startsWith('Many runs'))
      return { view: 'manyRuns', text: textOf('[role="dialog"] h2 + span') };
    const step = labelOf('[aria-label="Lesson"] [aria-current="step"]');
    if (step !== '')
      return { view: 'lesson', text: `${textOf('[aria-label="Lesson"] h1')} ${step}` };
    const clock = /\d+:\d+\.\d{3}/.exec(textOf('[data-testid="clock"]'))?.[0];
    const isPaused = all('[data-testid="player"] [aria-label="Play"]').length > 0;
    if (clock === undefined || !isPaused) return { view: 'busy', text: '' };
    const labels = all('[data-node]').map((node) => node.textContent.split(', '));
    const nodes = labels.map(([name = '']) => name);
    const killed = nodes.filter((_, at) => labels[at]?.includes('killed'));
    const server = textOf('[aria-label^="Deployment:"]').replace(/.*, /, '');
    const isRewound = all('[data-testid="clock"] > *').length > 1;
    const branch = labelOf('header [aria-label^="Branch"]');
    return { view: 'run', server, clock, isRewound, nodes, killed, branch };
  });
}
