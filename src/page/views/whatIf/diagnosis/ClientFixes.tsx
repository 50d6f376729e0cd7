import { useState } from 'react';
import { useT, type T } from '../../shared/language/useT.ts';
import type { ExternalClientCause } from '../../../../model/protocol/causes/causes.table.ts';
import type { CauseFactor, ClientProbeResult } from '../../../../model/protocol/Diagnosis.ts';
import { factsOfNow } from '../../../store/nodeFacts.ts';
import { nameOf } from '../../../store/nodeNames.ts';
import { isClusterRun } from '../../../store/run.ts';
import { adviceFor } from '../../../../text/sentences/diagnosis/causeAdvice.ts';
import { TriedNote, TriedTitle } from '../WhatIfColumn.tsx';
import {
  connectCode,
  LIBRARIES,
  type ConnectionTarget,
  type ConnectLibrary,
} from './connectCode.ts';
import type { RunSession } from '../../../store/session/session.ts';
import { useSession } from '../../../store/session/context.ts';
import styles from './DiagnosisView.module.css';

type Refused = Extract<CauseFactor, { readonly kind: 'program' }>;

/** The causes of client errors that can be fixed by changing how the client connects. */
const BY_CONNECTING: ReadonlySet<ExternalClientCause> = new Set([
  'notFollowing',
  'writingReplica',
  'notLoggedIn',
]);

/**
 * Shown when the nodes are healthy but an external client gets errors. It lists the results of
 * trying other ways to connect, and the client code that needs to change.
 */
export function ClientFixes({
  id,
  node,
  error,
  asked,
}: Refused & { readonly asked: readonly ClientProbeResult[] }) {
  const session = useSession();
  const t = useT();
  return (
    <>
      <TriedNote>{adviceFor(t, id, { node: nameOf(session, node), master: '', error })}</TriedNote>
      {asked[0] !== undefined && (
        <TriedTitle aside={t('diagnosis.writesEach', { count: asked[0].sent })}>
          {t('diagnosis.tried')}
        </TriedTitle>
      )}
      <ul>
        {asked.map((one, at) => (
          <li key={`${one.node} ${one.follows}`} className={styles.asked}>
            <strong>{describeClientMode(session, one, at === 0, t)}</strong>
            <div className={styles.share} aria-hidden>
              <i style={{ width: `${(one.answered / one.sent) * 100}%` }} />
            </div>
            {t('diagnosis.answered', { answered: one.answered, sent: one.sent })}
          </li>
        ))}
      </ul>
      {BY_CONNECTING.has(id) && <Lines connection={connectionFor(session, node, id)} />}
    </>
  );
}

function describeClientMode(
  session: RunSession,
  { node, follows }: ClientProbeResult,
  isAsNow: boolean,
  t: T,
): string {
  if (follows) return t('diagnosis.askFollowing');
  return t(isAsNow ? 'diagnosis.askAsNow' : 'diagnosis.askOther', { node: nameOf(session, node) });
}

function connectionFor(
  session: RunSession,
  node: number,
  id: ExternalClientCause,
): ConnectionTarget {
  const run = session.state;
  const { nodes = [], sentinels = [] } = run.summary ?? {};
  const watcher = sentinels.find(
    ({ master }) => nodes[master]?.presentShard === nodes[node]?.presentShard,
  );
  const master = factsOfNow(session)[node]?.master ?? -1;
  const to = isClusterRun(run) ? 'cluster' : watcher === undefined ? 'server' : 'sentinel';
  const first = {
    cluster: node,
    sentinel: watcher?.node ?? -1,
    server: master < 0 ? node : master,
  };
  const { ip = '', port = 0 } = nodes[first[to]] ?? {};
  return { to, ip, port, name: watcher?.name ?? '', hasPassword: id === 'notLoggedIn' };
}

function Lines({ connection }: { readonly connection: ConnectionTarget }) {
  const session = useSession();
  const t = useT();
  const [library, choose] = useState<ConnectLibrary>(() => {
    const own = session.state.summary?.clients.library ?? '';
    return LIBRARIES.find((one) => own.startsWith(one)) ?? LIBRARIES[0];
  });
  const chooser = (
    <select
      aria-label={t('diagnosis.library')}
      value={library}
      onChange={({ target }) => choose(target.value as ConnectLibrary)}
    >
      {LIBRARIES.map((one) => (
        <option key={one}>{one}</option>
      ))}
    </select>
  );
  return (
    <>
      <TriedTitle aside={chooser}>{t('diagnosis.inProgram')}</TriedTitle>
      <pre className={styles.code}>{connectCode(library, connection)}</pre>
    </>
  );
}
