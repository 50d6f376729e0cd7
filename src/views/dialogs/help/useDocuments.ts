import { useMemo } from 'react';
import { useT } from '../../../i18n/useT.ts';
import { GUIDE_FOLDERS } from '../../../protocol/guideFolders.ts';
import { useLanguage } from '../../shared/labels/useLocalized.ts';

/** Returns the guide, its page of errors and the manual, for the page's language. */
export function useDocuments(): readonly { readonly name: string; readonly href: string }[] {
  const t = useT();
  const guide = GUIDE_FOLDERS[useLanguage()];
  return useMemo(
    () => [
      { name: t('help.guide'), href: `${guide}/index.html` },
      { name: t('help.errors'), href: `${guide}/errors.html` },
      { name: t('help.manual'), href: 'manual/index.html' },
    ],
    [t, guide],
  );
}
