import { isSentinel } from '../../../model/protocol/deployment.ts';
import { serverOfNode } from '../nodeServers.ts';
import { appendEntry, consoleStore } from './consoleLog.ts';
import type { RunSession } from '../session/session.ts';

/** Answers `help` without asking a node, as redis-cli does. An unknown topic gets the general help. */
export async function printHelp(session: RunSession, topic: readonly string[]): Promise<void> {
  const run = session.state;
  const { node } = consoleStore.get(session);
  const query = {
    server: serverOfNode(run, node),
    isSentinel: isSentinel(run.summary?.nodes[node]),
  };
  const answer = topic.length === 0 ? null : await session.ask('console.commands', query);
  const start = `${topic.join(' ').toUpperCase()} `;
  const texts = (answer?.ok ? answer.value : [])
    .filter(({ name }) => `${name} `.startsWith(start))
    .map(({ name, syntax, summary }) => `${name} ${syntax}\n  ${summary}`.trimEnd());
  appendEntry(session, texts.length === 0 ? 'help' : 'note', texts.join('\n'));
}
