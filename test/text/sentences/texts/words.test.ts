import { expect, test } from 'vitest';
import { Budget } from '../../../../src/model/formats/yaml/Budget.ts';
import { InputText } from '../../../../src/analysis/twin/texts/InputText.ts';
import { KINDS } from '../../../../src/analysis/twin/texts/kinds.ts';
import { english as check } from '../../../../src/text/sentences/check/checkStrings.ts';
import { english } from '../../../../src/text/sentences/texts/english.ts';
import { connectReadingHost } from '../../../support/readingHost.ts';
import { listFiles, readText } from '../../../support/tidy/SourceFile.ts';
import { KNOWLEDGE } from '../../../../src/playback/worker/check/readGivenFiles.ts';

/** A problem in a deployment file has its code directly after its severity. */
const PROBLEM = /(?:problemAt\(\s*'(?:error|warning)',|untestedAt\()\s*'(\w+)'/g;
/** An expression chooses these codes, so they are recognized by their names. A restart's result words its own finding. */
const CHOSEN =
  /'(openClusterBus|fewerDatabases|sentinelReadOnly|sentinelChannel|sentinelWithoutFile|sharedVolume|unknownSharedConf|containerEnds|scriptSyntax|unknownScript|wrongHost|repeatedDirective|shortDownAfter|service(?:Domain|Selector)|(?:replica|sentinel)Password|ignored(?:Priority|NoFailover)|(?:ignored|misplaced)Key|unknown(?:Effect|Stop|ProtectedMode|Operator|Takeover|Size|Command|Wrapper|Loop|Steps|BuildStep|Depth|Include|Host|Folder|Hook|Probe|Start|IncludedFile|OwnReplica|DataVolume|NodeLine|OpenSlots|SlotOwner|NodeRole|Members|Loopback(?:Peer)?|ReplicaEntry|MasterRole|Restart(?:Detached|Exit|Files|Script)|Version(?!Restart)\w*))'/g;

/** The parsers refer to messages by key, as plain strings. */
test('every message key that a parser uses has a string, and no string is unused', () => {
  const sources = listFiles([
    'src/analysis/twin',
    'src/model/formats/yaml',
    'src/model/formats/compose',
    'src/node/cli/check',
  ])
    .filter((path) => path.endsWith('.ts') && !path.startsWith('src/analysis/twin/shell/'))
    .map(readText)
    .join('\n');
  const prefixed =
    /'((?:info|log|abort|slow|assume|conf|file|reply|refuse|note|version)[A-Z]\w*)'/g;
  const named = [prefixed, PROBLEM, CHOSEN].flatMap((code) => [...sources.matchAll(code)]);
  const written = Object.keys(english).map((key) =>
    key.replace(
      /(?:_(?:one|other|fix|detail|suspected|isolated|importing|unconfirmed|oldKeys|image|dockerfile|comment|dns|foreign|host|list|largest|clients|noTtl|masterauth|masteruser|assumed|possible|progress|hostname|never|none|failover|mark|newer|misspelt|floating|stated|past|stalled|cancel|rewrite|load|buffer|used|alone|fixedId|missing|placed|autoscaler|namespace|project|product|single|pod|container|master|replica|redis\d+|valkey\d+))+$/,
      '',
    ),
  );
  const codes = named.map(([, code = '']) => code).filter((code) => !(code in check));

  // The key of a cause or of a candidate's obstacle is a prefix and a code that the source names.
  const composed = written.flatMap((key) => /^(?:cause|candidate)_(\w+)/.exec(key)?.[1] ?? []);
  const notCodes =
    /^(?:is_|node[A-Z]|survey|promotion_|cause_|candidate_|askLog|seen(?:Too)?$|loggedAt$|logEnded$)/;

  expect(new Set(codes)).toEqual(new Set(written.filter((key) => !notCodes.test(key))));
  expect(composed.filter((code) => !new RegExp(`['_ ]${code}[':]`).test(sources))).toEqual([]);
});

test('each kind that is only named has a sentence', async () => {
  connectReadingHost();
  const found = KINDS.map(
    async ({ name, read }) =>
      [name, await read(new InputText([]), KNOWLEDGE, new Budget())] as const,
  );
  const bare = (await Promise.all(found)).filter(([, all]) => all && Object.keys(all).length === 0);

  expect(bare.length).toBeGreaterThan(1);
  expect(bare.filter(([kind]) => !(`is_${kind}` in english))).toEqual([]);
});
