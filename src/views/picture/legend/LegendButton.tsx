import { useState } from 'react';
import { useT } from '../../../i18n/useT.ts';
import { Button } from '../../../ui/Button.tsx';
import { lazyComponent } from '../../../ui/lazy.tsx';

const Legend = lazyComponent(() => import('./Legend.tsx').then((part) => part.Legend));

export function LegendButton() {
  const t = useT();
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <Button
        look="quiet"
        aria-haspopup="dialog"
        data-testid="legend-button"
        onClick={() => setOpen(true)}
      >
        {t('legend.title')}
      </Button>
      {isOpen && <Legend onClose={() => setOpen(false)} />}
    </>
  );
}
