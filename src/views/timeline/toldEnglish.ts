/** Words for the Sentinels' events; the list adds the name that Redis has for each. */
import type { SentinelEvent } from '../../protocol/sentinel/events.table.ts';

export const toldEnglish = {
  '+monitor': '{{node}} monitors {{subject}} under the name {{master}}',
  '-monitor': '{{node}} stops monitoring {{master}}',
  '+set': '{{node}} has a new setting for {{master}}: {{rest}}',
  '+slave': '{{node}} discovers the replica {{subject}}',
  '+sentinel': '{{node}} meets {{subject}}',
  '+sentinel-address-switch': '{{node}} hears that another Sentinel has moved',
  '+sentinel-address-update':
    '{{node}} notes the new address of {{subject}} for its other masters, too',
  '+sentinel-invalid-addr': '{{node}} forgets a Sentinel: another one is at its address',
  '+reset-master': '{{node}} forgets replicas, Sentinels and state of {{master}}',
  '+reboot': '{{node}} notices that {{subject}} was restarted',
  '+role-change': '{{node}} reads that {{subject}} has the role that it should have',
  '-role-change': '{{node}} reads that {{subject}} has another role than it should have',
  '+sdown': '{{node}} marks {{subject}} as down',
  '-sdown': '{{node}} sees {{subject}} up again',
  '+odown': '{{node}} knows that {{agreed}} Sentinels see {{subject}} as down (quorum {{quorum}})',
  '-odown': '{{node}} no longer has a quorum that sees {{subject}} as down',
  '+new-epoch': '{{node}} advances to epoch {{epoch}}',
  '+try-failover': '{{node}} attempts a failover of {{subject}}',
  '+vote-for-leader': '{{node}} votes for {{candidate}} in epoch {{epoch}}',
  '+elected-leader': '{{node}} is elected to lead the failover of {{subject}}',
  '-failover-abort-not-elected': '{{node}} gives up: it was not elected',
  '+failover-state-select-slave': '{{node}} looks for a replica to promote',
  '-failover-abort-no-good-slave': '{{node}} gives up: no replica can be promoted',
  '+selected-slave': '{{node}} chooses {{subject}} to be the master',
  '+failover-state-send-slaveof-noone': '{{node}} is about to promote {{subject}}',
  '+failover-state-wait-promotion':
    '{{node}} tells {{subject}} to be a master, and waits for its INFO to show it',
  '-failover-abort-slave-timeout':
    '{{node}} gives up: the replica that it chose did not become a master',
  '+promoted-slave': '{{node}} reads that {{subject}} is a master now',
  '+failover-state-reconf-slaves': '{{node}} starts reconfiguring the other replicas',
  '+slave-reconf-sent': '{{node}} tells {{subject}} to replicate from the new master',
  '+slave-reconf-inprog': '{{node}} reads that {{subject}} replicates from the new master',
  '+slave-reconf-done': '{{node}} reads that {{subject}} is in sync with the new master',
  '-slave-reconf-sent-timeout':
    '{{node}} waits no longer for {{subject}} to replicate from the new master',
  '+failover-end-for-timeout': '{{node}} times out while reconfiguring the other replicas',
  '+slave-reconf-sent-be':
    '{{node}} tells {{subject}} to replicate from the new master and does not wait for it',
  '+failover-end': '{{node}} has finished the failover',
  '+switch-master': '{{node}} sends clients to {{to}} from now on, not to {{subject}}',
  '+config-update-from': '{{node}} hears from {{subject}} that {{master}} has a new address',
  '+convert-to-slave': '{{node}} tells {{subject}} that it is no master any more',
  '+fix-slave-config': '{{node}} tells {{subject}} which master to replicate from',
  '+tilt': 'the clock of {{node}} jumped or its process was paused: it takes no action for 30 s',
  '-tilt': '{{node}} resumes normal operation',
} as const satisfies Readonly<Record<SentinelEvent, string>>;
