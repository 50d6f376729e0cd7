import type { ReactNode } from 'react';
import { outcomeOf } from '../../../../analysis/runs/outcome.ts';
import { lengthUs } from '../../../../model/protocol/failover/outages.ts';
import { formatDuration } from '../../../../model/base/formatTime.ts';
import { formatInteger } from '../../../../model/base/formatQuantity.ts';
import type { Actions } from '../../../../model/formats/lessons/Challenge.ts';
import { redact } from '../../../../model/formats/redact.ts';
import { formatList } from '../../../../text/i18n/translate.ts';
import { useT, type T } from '../../shared/language/useT.ts';
import {
  chronicleOf,
  type ChronicleEntry,
} from '../../../../content/lessons/challenges/chronicle.ts';
import type { RunFacts } from '../../../../model/protocol/claims/RunFacts.ts';
import type { RunSummary } from '../../../../model/protocol/Summary.ts';
import { eventText } from '../../shared/labels/eventText.ts';
import { shardNamer } from '../../shared/labels/shardNamer.ts';
import { reasonsOf } from '../../shared/labels/serviceWords.ts';
import styles from './Challenge.module.css';
import { quoteCommandArgument } from '../../../../model/formats/faults/commandLine.ts';
import { capitalized } from '../../../../text/sentences/manyRuns/describeSettings.ts';
import type { RunSession } from '../../../store/session/session.ts';
import { useSession } from '../../../store/session/context.ts';

/** A longer list keeps only the first occurrence of each sentence, such as a repeated full sync. */
const REPEATS_FROM = 16;

interface ChronicleProps {
  readonly solution: Actions;
  readonly facts: RunFacts;
}

/** Tells what happened in the learner's run, up to the time at which the goals were evaluated. */
export function Chronicle({ solution, facts }: ChronicleProps) {
  const session = useSession();
  const t = useT();
  const { acked, lost, atRisk } = outcomeOf(facts.summary);
  const lines = chronicleOf(facts, solution.inputs, solution.checkedAtUs).map((entry, at) => ({
    at,
    entry,
    text: describeEntry(session, t, entry, facts),
  }));
  const shown = lines.filter(
    ({ at, text }) =>
      lines.length < REPEATS_FROM || lines.findIndex((one) => one.text === text) === at,
  );
  return (
    <details>
      <summary>{t('challenge.yourRun')}</summary>
      <ol className={styles.chronicle}>
        {shown.map(({ at, entry, text }) => (
          <li key={at}>
            <span>{formatDuration(entry.atUs)}</span> {text}
          </li>
        ))}
        <li>
          <span>{formatDuration(facts.summary.nowUs)}</span>{' '}
          {t('challenge.atTheEnd', {
            acked: formatInteger(acked),
            lost: formatInteger(lost),
            atRisk: formatInteger(atRisk),
          })}
        </li>
      </ol>
      {notesOn(t, facts.summary).map(note)}
    </details>
  );
}

function note(text: string): ReactNode {
  return (
    <p key={text} className={styles.measured}>
      {text}
    </p>
  );
}

/** Explains the parts of the final state that the totals do not. */
function notesOn(
  t: T,
  { ledger, load: { evictedKeys }, availability, clients }: RunSummary,
): string[] {
  const areClientsServed = clients.okPerSecond > 0 && clients.errorsPerSecond === 0;
  const needsPassword = availability.writes.some(({ reason }) => reason === 'noAuth');
  return [
    ...(ledger.atRisk > 0 ? [t('challenge.atRisk')] : []),
    ...(evictedKeys > 0 ? [t('clients.evicted', { keys: formatInteger(evictedKeys) })] : []),
    ...(areClientsServed && needsPassword ? [t('challenge.newClients')] : []),
  ];
}

function describeEntry(
  session: RunSession,
  t: T,
  entry: ChronicleEntry,
  { summary }: RunFacts,
): string {
  const nameOf = (node: number): string => summary.nodes[node]?.name ?? '?';
  const letterOf = shardNamer(summary);
  if ('isCheck' in entry) return t('challenge.checkedHere');
  if ('event' in entry) return capitalized(eventText(session, entry.event, nameOf, letterOf, t));
  if ('command' in entry) {
    const { node, argv } = entry.command;
    return t('challenge.sent', {
      command: redact(argv.map(quoteCommandArgument).join(' ')),
      node: nameOf(node),
    });
  }
  if ('failover' in entry) {
    const { winner, master } = entry.failover;
    return t('challenge.promoted', { winner: nameOf(winner), master: nameOf(master) });
  }
  const { outage } = entry;
  const length = formatDuration(lengthUs(outage));
  const reasons = reasonsOf(t, outage).join(' → ');
  if (letterOf === null)
    return t(outage.isOver ? 'challenge.outageUnsharded' : 'challenge.outageOngoingUnsharded', {
      length,
      reasons,
    });
  return t(outage.isOver ? 'challenge.outage' : 'challenge.outageOngoing', {
    count: entry.shards.length,
    shards: formatList(t, entry.shards.map(letterOf).toSorted()),
    length: entry.shards.length > 1 ? t('failover.upTo', { length }) : length,
    reasons,
  });
}
