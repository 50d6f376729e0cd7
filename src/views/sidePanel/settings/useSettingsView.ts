import { useEffect, useState } from 'react';
import type { SettingsView } from '../../../protocol/SettingsView.ts';
import { askHost } from '../../../store/link/link.ts';
import { historyKeyOf, useRun } from '../../../store/run.ts';

const PERIOD_MS = 1_000;

/** Reads the nodes' settings after each action, and periodically because a restart can change them. */
export function useSettingsView(): SettingsView | null {
  const [view, setView] = useState<SettingsView | null>(null);
  const historyKey = useRun(historyKeyOf);
  useEffect(() => {
    let isStale = false;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const read = async (): Promise<void> => {
      const answer = await askHost('inspect.settings', null);
      if (isStale) return;
      if (answer.ok) setView(answer.value);
      timer = setTimeout(() => void read(), PERIOD_MS);
    };
    void read();
    return () => {
      isStale = true;
      clearTimeout(timer);
    };
  }, [historyKey]);
  return view;
}
