import { useEffect, useState } from 'react';
import { renderSVG } from 'uqr';
import { useT } from '../../i18n/useT.ts';
import { useLayout } from '../../store/layout.ts';
import { useLesson } from '../../store/lesson/lesson.ts';
import { writeLessonAddress } from '../../store/lesson/lessonAddress.ts';
import styles from './Invitation.module.css';

/** The reasons why the audience cannot open a lesson, as keys of the lesson's strings. */
type Obstacle = 'qrOwnFile' | 'qrOnlyHere';

/** Returns the link to the presented step, which is null outside presentation mode. */
function usePresentedStep(): { readonly link: string | null; readonly obstacle: Obstacle | null } {
  const isPresenting = useLayout((layout) => layout.isPresenting);
  const isUserSupplied = useLesson((lesson) => lesson.isUserSupplied);
  const link = useLesson(({ state }) => (state === null ? null : writeLessonAddress(state)));
  if (!isPresenting || link === null) return { link: null, obstacle: null };
  if (isUserSupplied) return { link, obstacle: 'qrOwnFile' };
  return { link, obstacle: isLoopbackHost(location.hostname) ? 'qrOnlyHere' : null };
}

/** In presentation mode, shows the URL at which the audience can open this step, if there is one. */
export function Invitation() {
  const t = useT();
  const { link, obstacle } = usePresentedStep();
  if (link === null || obstacle !== null) return null;
  const address = `${location.origin}${location.pathname}#${link}`;
  return (
    <figure className={styles.invitation}>
      <QrCode text={address} label={t('lesson.qr')} />
      <figcaption>{address.replace(/^https?:\/\//, '')}</figcaption>
    </figure>
  );
}

/** The notices that have been shown since the page was loaded. */
const explained = new Set<Obstacle>();

/** Explains why the audience cannot open the lesson, on the first presented step only. */
export function InvitationNotice() {
  const { link, obstacle } = usePresentedStep();
  return obstacle && <NoticeOnce key={`${obstacle} ${link}`} obstacle={obstacle} />;
}

function NoticeOnce({ obstacle }: { readonly obstacle: Obstacle }) {
  const t = useT();
  const [isFirst] = useState(!explained.has(obstacle));
  useEffect(() => void explained.add(obstacle), [obstacle]);
  return isFirst && <p className={styles.notice}>{t(`lesson.${obstacle}`)}</p>;
}

/** Whether a host name is a loopback address, which would not work from another device. */
function isLoopbackHost(host: string): boolean {
  return /^(?:|localhost|.+\.localhost|127(?:\.\d+){3}|\[::1\])$/i.test(host);
}

/**
 * A QR code for a URL, generated locally without any external service. It is dark on light in every
 * theme, as scanners expect.
 */
function QrCode({ text, label }: { readonly text: string; readonly label: string }) {
  const picture = renderSVG(text, { border: 2 });
  return <img alt={label} src={`data:image/svg+xml,${encodeURIComponent(picture)}`} />;
}
