import { useEffect, useMemo, useState } from 'react';
import type { CommandHelp } from '../../../../model/protocol/CommandHelp.ts';
import { isSentinel, isRemoved } from '../../../../model/protocol/deployment.ts';
import { useAllows } from '../../../store/challenge/rules.ts';
import type { Vocabulary } from '../../../store/console/completeCommand.ts';
import { leadsToAllowed, offeredCommands } from '../../../store/console/offeredCommands.ts';
import { serverOfNode } from '../../../store/nodeServers.ts';
import { useRun, useSession } from '../../../store/session/context.ts';

/**
 * Returns what the console completes on a node. Without a node, it asks the worker for nothing.
 *
 * @param isTyping whether the line has any text. The directives are read again for each line,
 *   because a node that is down has none.
 */
export function useVocabulary(node: number | null, isTyping: boolean): Vocabulary {
  const allows = useAllows();
  const setup = useRun((run) => run.setup);
  const nodes = useRun((run) => run.summary?.nodes) ?? [];
  const masters = useRun(({ summary }) => summary?.sentinels.map(({ name }) => name).join(' '));
  const known = useCommands(node, isSentinel(nodes[node ?? -1]));
  const commands = useMemo(
    () => (setup === null ? [] : offeredCommands(known, setup, allows)),
    [known, setup, allows],
  );
  return {
    commands,
    directives: useDirectives(node, isTyping),
    masters: masters ? masters.split(' ') : [],
    servers: nodes.filter((one) => !isSentinel(one) && !isRemoved(one)),
    isOffered: (line) => leadsToAllowed(allows, line),
  };
}

export function useCommands(node: number | null, isWatcher: boolean): readonly CommandHelp[] {
  const session = useSession();
  const [commands, setCommands] = useState<readonly CommandHelp[]>([]);

  const server = useRun((run) => (node === null ? undefined : serverOfNode(run, node)));
  useEffect(() => {
    if (server === undefined) return undefined;
    let isStale = false;
    void session.ask('console.commands', { server, isSentinel: isWatcher }).then((answer) => {
      if (answer.ok && !isStale) setCommands(answer.value);
    });
    return () => {
      isStale = true;
    };
  }, [session, server, isWatcher]);
  return commands;
}

function useDirectives(node: number | null, isTyping: boolean): readonly string[] {
  const session = useSession();
  const [directives, setDirectives] = useState<readonly string[]>([]);
  useEffect(() => {
    if (node === null) return undefined;
    let isStale = false;
    void session.ask('inspect.node', { node, topic: 'config' }).then((answer) => {
      if (answer.ok && !isStale) setDirectives(answer.value.rows.map(([name]) => String(name)));
    });
    return () => {
      isStale = true;
    };
  }, [session, node, isTyping]);
  return directives;
}
