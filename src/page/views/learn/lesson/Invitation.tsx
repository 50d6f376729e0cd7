import { QrCode as QrIcon } from 'lucide-react';
import { useState } from 'react';
import { useT } from '../../shared/language/useT.ts';
import { useLayout } from '../../../store/layout.ts';
import { useLesson } from '../../../store/lesson/lesson.ts';
import { writeLessonAddress, writeLinkAddress } from '../../../store/lesson/lessonAddress.ts';
import { Button } from '../../../ui/Button.tsx';
import { IconButton } from '../../../ui/IconButton.tsx';
import { useLocalized } from '../../shared/labels/useLocalized.ts';
import { LESSON_RULE } from '../../../store/maskingRules.ts';
import { PasswordChoice } from '../../shared/passwords/PasswordChoice.tsx';
import { useEncodedLesson } from '../../shared/qr/useEncodedLesson.ts';
import { usePasswords } from '../../shared/passwords/usePasswords.ts';
import { LargeQrCode } from '../../shared/qr/LargeQrCode.tsx';
import { QrCode } from '../../shared/qr/QrCode.tsx';
import { reachOf } from '../../shared/qr/reachOf.ts';
import styles from './Invitation.module.css';
import { HTML_FILE } from '../../../store/htmlFile.ts';

/** Returns the URL of the presented step of a built-in lesson, or null if there is no such step. */
function usePresentedAddress(): string | null {
  const isPresenting = useLayout((layout) => layout.isPresenting);
  const link = useLesson(({ state, isUserSupplied }) =>
    state === null || isUserSupplied ? null : writeLessonAddress(state),
  );
  return isPresenting && link !== null && HTML_FILE === null ? addressOf(link) : null;
}

function addressOf(link: string): string {
  return `${location.origin}${location.pathname}#${link}`;
}

/** In presentation mode, shows the URL at which the audience can open this step, if there is one. */
export function Invitation() {
  const t = useT();
  const address = usePresentedAddress();
  if (address === null || reachOf(location.hostname) === 'computer') return null;
  return (
    <figure className={styles.invitation}>
      <QrCode text={address} label={t('lesson.qr')} />
      <figcaption>{address.replace(/^https?:\/\//, '')}</figcaption>
    </figure>
  );
}

/** If the audience cannot open the lesson, this button tells the presenter why. */
export function InvitationHelp() {
  const t = useT();
  const address = usePresentedAddress();
  // The explanation closes at the next step.
  const [openAt, setOpenAt] = useState<string | null>(null);
  if (address === null || reachOf(location.hostname) !== 'computer') return null;
  const isOpen = openAt === address;
  return (
    <span className={styles.help}>
      <IconButton
        label={t('lesson.qrMissing')}
        icon={<QrIcon size={16} />}
        pressed={isOpen}
        onClick={() => setOpenAt(isOpen ? null : address)}
      />
      <output className={styles.notice}>{isOpen && t('lesson.qrOnlyHere')}</output>
    </span>
  );
}

/** While a user's lesson is presented, this button shows the QR code of the current step. */
export function OwnInvitation() {
  const t = useT();
  const localize = useLocalized();
  const isPresenting = useLayout((layout) => layout.isPresenting);
  const state = useLesson((open) => (open.isUserSupplied ? open.state : null));
  const isOffered = isPresenting && state !== null && HTML_FILE === null;
  const passwords = usePasswords(isOffered ? state.lesson : null, LESSON_RULE);
  const link = useEncodedLesson(passwords.shared);
  if (!isOffered) return null;
  return (
    <LargeQrCode
      address={link && (link.ok ? addressOf(writeLinkAddress(link.value, state)) : '')}
      title={localize(state.lesson.title)}
      choice={<PasswordChoice passwords={passwords} />}
    >
      <Button look="quiet">
        <QrIcon size={16} aria-hidden />
        {t('lesson.qrShow')}
      </Button>
    </LargeQrCode>
  );
}
