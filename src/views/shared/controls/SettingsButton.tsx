import { useT } from '../../../i18n/useT.ts';
import { setDockOpen, showSettings, useLayout } from '../../../store/layout.ts';
import { Button } from '../../../ui/Button.tsx';

export const SETTINGS_BUTTON_ID = 'settings-button';

/** Opens and closes the settings in the desktop's side panel. */
export function SettingsButton() {
  const t = useT();
  const isOpen = useLayout(
    ({ openDocks, nodePane, cover }) =>
      openDocks.includes('nodes') && nodePane === 'settings' && cover === null,
  );
  return (
    <Button
      id={SETTINGS_BUTTON_ID}
      look="quiet"
      aria-pressed={isOpen}
      onClick={() => (isOpen ? setDockOpen('nodes', false) : showSettings())}
    >
      {t('settings.tab')}
    </Button>
  );
}
