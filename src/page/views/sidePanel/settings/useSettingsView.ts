import { useEffect, useState } from 'react';
import type { SettingsView } from '../../../../model/protocol/SettingsView.ts';
import { pollRun } from '../../../store/pollRun.ts';
import { historyKeyOf } from '../../../store/run.ts';
import { useRun, useSession } from '../../../store/session/context.ts';

const PERIOD_MS = 1_000;

/** Reads the nodes' settings after each action, and periodically because a restart can change them. */
export function useSettingsView(): SettingsView | null {
  const session = useSession();
  const [view, setView] = useState<SettingsView | null>(null);
  const historyKey = useRun(historyKeyOf);
  useEffect(() => {
    return pollRun(
      session,
      () => session.ask('inspect.settings', null),
      (answer) => {
        if (answer.ok) setView(answer.value);
        return PERIOD_MS;
      },
    );
  }, [session, historyKey]);
  return view;
}
