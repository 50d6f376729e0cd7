import type { ReactNode } from 'react';
import { FullScreenDialog } from '../../../ui/FullScreenDialog.tsx';
import { useT } from '../language/useT.ts';
import { QR_CHARS_MAX, QrCode } from './QrCode.tsx';
import { reachOf } from './reachOf.ts';

const NOTES = {
  computer: 'lesson.qrOnlyHere',
  network: 'lesson.qrOnlyNetwork',
  public: 'lesson.qrScan',
} as const;

interface LargeQrCodeProps {
  /** The URL. It is empty if the lesson is too long for a link, and null until it is known. */
  readonly address: string | null;
  readonly title: string;
  /** The choice of passwords, if no dialog has offered it already. */
  readonly choice?: ReactNode;
  /** The button that opens the code. */
  readonly children: ReactNode;
}

/** A link that holds a whole lesson has a dense QR code, which a phone reads only if it fills the screen. */
export function LargeQrCode({ address, title, choice, children }: LargeQrCodeProps) {
  const t = useT();
  const fits = address !== null && address !== '' && address.length <= QR_CHARS_MAX;
  return (
    <FullScreenDialog
      trigger={children}
      image={fits && <QrCode text={address} label={t('lesson.qr')} />}
      title={title}
      closeLabel={t('app.close')}
    >
      {!fits && address !== null && (
        <p role="alert">{t('lesson.qrTooLong', { max: QR_CHARS_MAX })}</p>
      )}
      {fits && <p>{t(NOTES[reachOf(location.hostname)])}</p>}
      {choice}
    </FullScreenDialog>
  );
}
