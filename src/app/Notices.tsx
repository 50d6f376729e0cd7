import { useEffect } from 'react';
import { toast, Toaster } from 'sonner';
import { translateCode } from '../i18n/useT.ts';
import { noticeStore, type Notice, type NoticeState } from '../store/notices.ts';
import { useSettings } from '../store/settings.ts';
import styles from './Notices.module.css';

/**
 * Distance of toasts from the top of the page, so that they do not cover the top bar. On a narrow
 * page, the top bar has two 44 px rows.
 */
const UNDER_TWO_LINES_PX = 92;
const UNDER_BAR_PX = 50;

/** Shows the store's notices as localized toasts. */
export function Notices({ isNarrow }: { readonly isNarrow: boolean }) {
  const theme = useSettings((settings) => settings.theme);
  useEffect(() => {
    // Show the notices that were raised before this component loaded.
    const { active } = noticeStore.getState();
    showChanged(active, {});
    return noticeStore.subscribe((next, previous) => showChanged(next.active, previous.active));
  }, []);
  return (
    <Toaster
      theme={theme}
      // Place toasts over the inspector's header, so that they do not hide the topology or timeline
      // that they refer to.
      position="top-right"
      offset={{ top: isNarrow ? UNDER_TWO_LINES_PX : UNDER_BAR_PX, right: 2 }}
      mobileOffset={{ top: UNDER_TWO_LINES_PX, left: 12, right: 12 }}
      toastOptions={{ unstyled: true, duration: 5_000, classNames: { toast: styles.toast ?? '' } }}
    />
  );
}

function showChanged(active: NoticeState['active'], previous: NoticeState['active']): void {
  for (const { id, topic } of Object.values(previous))
    if (active[topic]?.id !== id) toast.dismiss(id);
  for (const notice of Object.values(active)) if (notice !== previous[notice.topic]) show(notice);
}

function show(notice: Notice): void {
  const text = translateCode(`notices.${notice.code}`, notice.params, '');
  const message =
    text === '' ? translateCode('notices.error', { text: notice.text }, notice.text) : text;
  toast(message, { id: notice.id, className: styles[notice.tone] ?? '' });
}
