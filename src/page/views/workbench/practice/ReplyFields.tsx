import { useState } from 'react';
import { useT } from '../../shared/language/useT.ts';
import type { RunbookBlock } from '../../../../content/lessons/runbooks/parseRunbookPage.ts';
import { countEntries, findView, useTerminals } from '../../../store/terminal/terminals.ts';
import type { RunSession } from '../../../store/session/session.ts';
import { useSession } from '../../../store/session/context.ts';
import styles from './Practice.module.css';

/** Quotes the fields that a check asks about, because a reply to INFO is taller than the terminal. */
export function ReplyFields({ check }: { readonly check: RunbookBlock }) {
  const session = useSession();
  const t = useT();
  const [firstEntry] = useState(() => countEntries(session, 1));
  const fields = useTerminals(() => findFields(session, check, firstEntry));
  if (fields === '') return null;
  return (
    <p className={styles.reply}>
      {t('practice.lastReply')} <code>{fields}</code>
    </p>
  );
}

function findFields(
  session: RunSession,
  { text, expected }: RunbookBlock,
  firstEntry: number,
): string {
  const view = findView(session, 1);
  const entries = view?.entries.slice(Math.max(0, firstEntry - view.firstEntry)) ?? [];
  const typed = entries.findLastIndex((one) => one.kind === 'typed' && one.text.trim() === text);
  const reply = entries[typed + 1];
  if (typed < 0 || reply?.kind !== 'output') return '';
  const names = new Set(expected.map((line) => /^\w+(?=:)/.exec(line)?.[0]));
  return reply.text
    .split(/\r?\n/)
    .filter((line) => names.has(line.split(':')[0]))
    .join(' ');
}
