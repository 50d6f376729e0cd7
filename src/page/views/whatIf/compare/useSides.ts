import { useEffect, useState } from 'react';
import { mapBoth } from '../../../../analysis/runs/compare/both.ts';
import { fail, ok } from '../../../../model/base/Result.ts';
import type { TimeView } from '../../../charts/time/TimeView.ts';
import { InputError } from '../../../../model/formats/InputError.ts';
import type { Answer } from '../../../../model/protocol/messages.ts';
import type { Both, RunPair } from '../../../../model/protocol/RunPair.ts';
import { compareStore } from '../../../store/compare/compare.ts';
import { clampOffset, drivePlayhead } from '../../../store/compare/playhead.ts';
import { SideHost } from '../../../store/compare/SideHost.ts';
import { showPair } from '../../../store/compare/showPair.ts';
import { readSide, sharedView, type ComparedSide } from './readSide.ts';
import type { Workspace } from '../../../store/session/session.ts';
import { useWorkspace } from '../../../store/session/context.ts';

export interface Compared {
  readonly sides: Both<ComparedSide>;
  readonly view: TimeView;
}

/** Simulates a pair in two workers. Returns null until the results of this very pair are ready. */
export function useSides(pair: RunPair): Answer<Compared> | null {
  const workspace = useWorkspace();
  const [result, setResult] = useState<readonly [RunPair, Answer<Compared>] | null>(null);
  useEffect(
    () => startPair(workspace, pair, (answer) => setResult([pair, answer])),
    [workspace, pair],
  );
  return result?.[0] === pair ? result[1] : null;
}

function startPair(
  workspace: Workspace,
  pair: RunPair,
  report: (answer: Answer<Compared>) => void,
): () => void {
  const hosts = mapBoth(pair, () => new SideHost());
  let isStopped = false;
  let stopPlayhead: (() => void) | undefined;
  const onFailure = (reason: unknown): void => {
    if (isStopped) return;
    report(
      fail(
        reason instanceof InputError ? reason.refusal : { code: 'internal', text: String(reason) },
      ),
    );
  };
  const start = async (): Promise<void> => {
    const { minLengthUs } = compareStore.getState();
    const sides = mapBoth(await showPair(pair, hosts, minLengthUs), readSide);
    const view = sharedView(sides);
    const offsetUs = clampOffset(compareStore.getState().offsetUs, view);
    await Promise.all(sides.map(({ host, originUs }) => host.show(originUs + offsetUs)));
    if (isStopped) return;
    stopPlayhead = drivePlayhead(workspace, sides, view, onFailure);
    report(ok({ sides, view }));
  };
  start().catch(onFailure);
  return () => {
    isStopped = true;
    stopPlayhead?.();
    for (const host of hosts) host.close();
  };
}
