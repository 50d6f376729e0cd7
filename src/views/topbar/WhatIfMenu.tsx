import { ChevronDown, Columns2 } from 'lucide-react';
import { useT } from '../../i18n/useT.ts';
import { useLayout } from '../../store/layout.ts';
import { DropHead, DropMenu, DropRule } from '../../ui/DropMenu.tsx';
import { lazyComponent } from '../../ui/lazy.tsx';

const Items = lazyComponent(() => import('./WhatIfItems.tsx').then((part) => part.WhatIfItems));
const Progress = lazyComponent(
  () => import('./WhatIfItems.tsx').then((part) => part.ExperimentProgress),
  // Every experiment starts in this dialog.
  function useIsNeeded() {
    return useLayout((layout) => layout.dialog === 'runs');
  },
);

/** The menu of the views that simulate alternatives to the open run. */
export function WhatIfMenu() {
  const t = useT();
  const trigger = (
    <>
      <Columns2 size={15} aria-hidden />
      {t('topbar.whatIf')}
      <Progress />
      <ChevronDown size={14} aria-hidden />
    </>
  );
  return (
    <DropMenu look="quiet" trigger={trigger}>
      <Items />
    </DropMenu>
  );
}

/** The same items as a group at the end of another menu, for a phone. */
export function WhatIfGroup() {
  const t = useT();
  return (
    <>
      <DropRule />
      <DropHead>{t('topbar.whatIf')}</DropHead>
      <Items />
    </>
  );
}
