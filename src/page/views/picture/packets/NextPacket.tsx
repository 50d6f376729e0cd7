import { useT } from '../../shared/language/useT.ts';
import { FrameHeader, PacketField } from '../../../../model/protocol/Frame.ts';
import { nameAt } from '../../../../model/protocol/deployment.ts';
import { LiveText } from '../../shared/live/LiveText.tsx';
import { nextPacketAt } from './nextPacketAt.ts';
import { packetName } from './packetWords.ts';
import { useSession } from '../../../store/session/context.ts';

/** Names the next message to arrive while the run is paused. By default, only for screen readers. */
export function NextPacket({
  className = 'visually-hidden',
}: {
  readonly className?: string | undefined;
}) {
  const session = useSession();
  const t = useT();
  const read = (): string => {
    const { summary, transport } = session.state;
    const frame = session.frames.latest;
    if (frame === null || summary === null) return '';
    const isPlaying = transport.playing || frame.header[FrameHeader.playing] === 1;
    const at = nextPacketAt({ frame, isPlaying });
    if (at < 0) return '';
    const value = (field: number): number => frame.packets[at + field] ?? 0;
    const clients = t('stage.clients');
    const endAt = (field: number): string => nameAt(summary.nodes, value(field), clients);
    const about = summary.nodes[value(PacketField.about)]?.name ?? null;
    return t('stage.nextPacket', {
      name: packetName(t, value(PacketField.kind), about),
      from: endAt(PacketField.from),
      to: endAt(PacketField.to),
    });
  };
  return (
    <output className={className}>
      <LiveText read={read} />
    </output>
  );
}
