import { useT } from '../../i18n/useT.ts';
import { useLayout } from '../../store/layout.ts';
import { useLesson } from '../../store/lesson/lesson.ts';
import { writeLessonAddress } from '../../store/lesson/lessonAddress.ts';
import styles from './Invitation.module.css';
import { renderSVG } from 'uqr';

/**
 * In presentation mode, shows the URL at which the audience can open this step, or explains why
 * there is no URL.
 */
export function Invitation() {
  const t = useT();
  const isPresenting = useLayout((layout) => layout.isPresenting);
  const isUserSupplied = useLesson((lesson) => lesson.isUserSupplied);
  const link = useLesson(({ state }) => (state === null ? null : writeLessonAddress(state)));
  if (!isPresenting || link === null) return null;
  if (isUserSupplied) return <p className={styles.invitation}>{t('lesson.qrOwnFile')}</p>;
  if (isLoopbackHost(location.hostname))
    return <p className={styles.invitation}>{t('lesson.qrOnlyHere')}</p>;
  const address = `${location.origin}${location.pathname}#${link}`;
  return (
    <figure className={styles.invitation}>
      <QrCode text={address} label={t('lesson.qr')} />
      <figcaption>{address.replace(/^https?:\/\//, '')}</figcaption>
    </figure>
  );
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
