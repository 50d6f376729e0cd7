/** The page's current text for a run: the status line, the failover panel and the event list. */
import { currentFailover } from '../../src/analysis/runs/headline/currentFailover.ts';
import { exposedSentence } from '../../src/page/views/timeline/phases/exposedSentence.ts';
import { failoverSentence } from '../../src/page/views/timeline/phases/failoverSentence.ts';
import { activeCauseSentence } from '../../src/page/views/timeline/phases/activeCauseSentence.ts';
import { eventText } from '../../src/page/views/shared/labels/eventText.ts';
import { textOf } from './headlineOf.ts';
import type { ObservedRun } from './observedRun.ts';
import { translatorFor } from '../../src/text/i18n/translate.ts';
import { workspace } from './workspace.ts';

export interface PageTexts {
  readonly headline: string;
  readonly panel: string;
  readonly events: string;
  /** The panel's warnings about conditions that would prevent a failover. */
  readonly warnings: readonly string[];
}

export function pageTextsOf(run: ObservedRun): PageTexts {
  const { world, summary, sink } = run;
  const t = translatorFor('en');
  const nameOf = (node: number): string => summary.nodes[node]?.name ?? '–';
  const failover = currentFailover(summary.failovers);
  const about = { nameOf, nowUs: world.nowUs, hasClients: summary.clients.clients > 0 };
  const sentence = failover === null ? '' : failoverSentence({ failover, ...about }, t);
  const causes = summary.causes.map((cause) => activeCauseSentence(cause, nameOf, t));
  return {
    headline: textOf(run),
    panel: [sentence, ...causes].join('\n'),
    warnings: summary.exposed.map((one) => exposedSentence(one, nameOf, t)),
    events: sink.events
      .map((event) => eventText(workspace.session, event, nameOf, nameOf, t))
      .join('\n'),
  };
}
