import { useEffect, useState, type ReactNode } from 'react';
import type { PairedRun } from '../../../../model/protocol/RunPair.ts';
import { download } from '../../../files/download.ts';
import { refreshSummary } from '../../../store/refreshSummary.ts';
import { whenShownPartsLoaded } from '../../../ui/lazy.tsx';
import { embeddedFonts } from '../../../ui/picture/embeddedFonts.ts';
import { imageFile, type ImageFormat, type Picture } from '../../../ui/picture/Picture.ts';
import { slideOf } from '../../../ui/picture/slideOf.ts';
import { describeSimulation } from '../../shared/chart/describeSimulation.ts';
import { useT, type T } from '../../shared/language/useT.ts';
import styles from './Export.module.css';
import { Failure, PictureImage, Preview } from './Preview.tsx';
import { SaveButtons } from './SaveButtons.tsx';
import { withoutShownPasswords } from './withoutShownPasswords.ts';
import type { RunSession } from '../../../store/session/session.ts';
import { useSession } from '../../../store/session/context.ts';

/** Shows and saves a picture of everything below the top bar. The open run must be paused. */
export function ScreenPicture({ masked }: { readonly masked: PairedRun | null }): ReactNode {
  const session = useSession();
  const t = useT();
  const [picture, setPicture] = useState<Picture | Error>();
  useEffect(
    () => void takePicture(session, masked !== null, t).then(setPicture, setPicture),
    [session, masked, t],
  );
  if (picture instanceof Error) return <Failure why={picture.message} />;
  const save = async (format: ImageFormat): Promise<void> => {
    const name = `slotscope-${session.state.setup?.seed ?? 0}.${format}`;
    if (picture) download(await imageFile(picture, format), name);
  };
  return (
    <>
      <Preview>{picture && <PictureImage picture={picture} label={t('export.preview')} />}</Preview>
      <div className={styles.foot}>
        <span>{t('export.screen')}</span>
        <SaveButtons isReady={picture !== undefined} onSave={save} />
      </div>
    </>
  );
}

async function takePicture(session: RunSession, hidesPasswords: boolean, t: T): Promise<Picture> {
  // The dialog has just moved the run to make its link, and back again.
  const [fonts] = await Promise.all([embeddedFonts(), refreshSummary(session)]);
  await whenShownPartsLoaded();
  const screen = document.getElementById('main') as HTMLElement;
  const moving = screen.getAnimations({ subtree: true });
  for (const animation of moving) if (animation instanceof CSSTransition) animation.finish();
  const draw = (): Picture => slideOf(screen, describeSimulation(session, t), fonts);
  if (!hidesPasswords) return draw();
  return withoutShownPasswords(
    screen,
    { setup: session.state.setup, inputs: session.inputs },
    draw,
  );
}
