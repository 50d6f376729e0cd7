import type { Panel } from '../../views/shared/panels/Panel.ts';
import { PANELS } from './panels.ts';
import type { RunSession } from '../../store/session/session.ts';
import { useRun, useSession } from '../../store/session/context.ts';

/** Whether a panel applies to the open run. If not, it has no tab, shortcut or command. */
export function isShown(session: RunSession, panel: Panel): boolean {
  return panel.isFor?.(session.state, session) ?? true;
}

/** The hook version of `isShown`. It re-renders only when the set of shown panels changes. */
export function useIsShown(): (panel: Panel) => boolean {
  const session = useSession();
  const shown = useRun(() =>
    PANELS.filter((panel) => isShown(session, panel))
      .map(({ name }) => name)
      .join(),
  );
  return ({ name }) => shown.split(',').includes(name);
}
