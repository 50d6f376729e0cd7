import type { Lesson } from '../../../model/formats/lessons/Lesson.ts';
import { both, action } from '../figureSteps.ts';
import { HALF_MIGRATED_SLOT } from '../halfMigratedSlot.ts';

const MASTERS = { replicas: 0, workload: { clients: 0 } } as const;

const KEY_SLOT: Lesson = {
  name: 'key-slot',
  title: both('From a key to its master', '从键到它的主节点'),
  world: MASTERS,
  script: ['4 B> SET user:1 Ada'],
  opensAtS: 5,
  steps: [
    {
      shows: ['keys', 'slots', 'keyslot'],
      text: both(
        'The dot on the bar marks the key’s slot, and the colour shows the slot’s owner.',
        '横条上的圆点标出键所在的槽，颜色表示槽的归属。',
      ),
      ...action('Move 1000 slots to C', '把 1000 个槽迁往 C', 'move slots 9923-10922 to C'),
    },
    {
      waits: {
        all: [
          { event: 'slot.migrating', facts: { slot: 10_922 } },
          { metric: 'runningOperatorJobs', atMost: 0 },
        ],
      },
      text: both(
        'The key user:1 is still in the same slot, and has moved to C with that slot.',
        '键 user:1 所在的槽没有变，它随这个槽迁到了 C。',
      ),
    },
  ],
  goal: { event: 'slot.migrating', facts: { slot: 10_778 } },
};

const MOVED_REDIRECT: Lesson = {
  name: 'moved-redirect',
  title: both('A request to the wrong master', '请求发给了错误的主节点'),
  world: MASTERS,
  script: ['4 B> SET user:1 Ada'],
  opensAtS: 5,
  steps: [
    {
      shows: ['console', 'keys', 'slots'],
      text: both(
        'The key user:1 is in slot 10778, which B owns.',
        '键 user:1 属于槽 10778，这个槽由 B 负责。',
      ),
      ...action('Ask A for the key', '从 A 读取这个键', 'A> GET user:1'),
    },
    {
      waits: { reply: 'A', like: 'MOVED 10778' },
      text: both(
        'A replies with the slot and the address of B. It does not forward the command.',
        'A 回复了槽号和 B 的地址，它不会转发命令。',
      ),
      ...action('Ask B for the key', '从 B 读取这个键', 'B> GET user:1'),
    },
    {
      waits: { reply: 'B', like: 'Ada' },
      text: both('B owns the slot, and returns the value.', 'B 负责这个槽，返回了键的值。'),
    },
  ],
  goal: { reply: 'B', like: 'Ada' },
};

const HASH_TAGS: Lesson = {
  name: 'hash-tags',
  title: both('Two keys in one command', '一条命令中的两个键'),
  world: MASTERS,
  opensAtS: 5,
  steps: [
    {
      shows: ['B', 'console', 'keys'],
      text: both(
        'An application wants to store a user’s name and cart with one MSET.',
        '应用想用一条 MSET 同时保存用户的姓名和购物车。',
      ),
      ...action('Use plain key names', '使用普通键名', 'B> MSET user:1:name Ada user:1:cart 3'),
    },
    {
      waits: { reply: 'B', like: 'CROSSSLOT' },
      text: both(
        'The two names hash to different slots, so B rejects the command.',
        '两个键名落在不同的槽，所以 B 拒绝了命令。',
      ),
      ...action('Use a hash tag', '使用哈希标签', 'B> MSET {user:1}:name Ada {user:1}:cart 3'),
    },
    {
      waits: { reply: 'B', like: 'OK' },
      text: both(
        'Only the part in braces is hashed, so both keys are in the same slot.',
        '只有花括号内的部分参与哈希，所以两个键在同一个槽。',
      ),
    },
  ],
  goal: { reply: 'B', like: 'OK' },
};

const ASK_REDIRECT: Lesson = {
  name: 'ask-redirect',
  title: both('A slot in migration', '迁移中的槽'),
  world: MASTERS,
  script: HALF_MIGRATED_SLOT,
  opensAtS: 5,
  steps: [
    {
      shows: ['migration', 'console'],
      text: both(
        'Slot 10778 is migrating from B to C. The name has moved, and the cart has not.',
        '槽 10778 正从 B 迁往 C。name 已经迁走，cart 还没有。',
      ),
      ...action('Ask B for the name', '从 B 读取 name', 'B> GET {user:1}:name'),
    },
    {
      waits: { reply: 'B', like: 'ASK 10778' },
      text: both(
        'B still owns the slot but lacks this key, so it redirects this one request to C.',
        'B 仍负责这个槽，但已没有这个键，所以只把这一次请求重定向到 C。',
      ),
      ...action('Follow the redirect', '跟随重定向', 'C> ASKING', 'C> GET {user:1}:name'),
    },
    {
      waits: { reply: 'C', like: 'Ada' },
      text: both(
        'C does not own the slot yet. It returns the value because ASKING came first.',
        'C 还不负责这个槽。因为先收到了 ASKING，它才返回键的值。',
      ),
      ...action('Ask B for both keys', '从 B 读取两个键', 'B> MGET {user:1}:name {user:1}:cart'),
    },
    {
      waits: { reply: 'B', like: 'TRYAGAIN' },
      text: both(
        'Neither node has both keys. The client must retry after the other key has moved.',
        '这两个键目前分别在两个节点上。客户端只能等另一个键迁走后再重试。',
      ),
    },
  ],
  goal: { reply: 'B', like: 'TRYAGAIN' },
};

const LIVE_RESHARDING: Lesson = {
  name: 'live-resharding',
  title: both('Resharding under load', '负载下的重新分片'),
  world: { replicas: 0 },
  opensAtS: 8,
  steps: [
    {
      shows: ['slots', 'clients', 'keys'],
      text: both(
        'The clients read and write on all three masters.',
        '客户端正在三个主节点上读写。',
      ),
      ...action('Move 1000 slots to B', '把 1000 个槽迁往 B', 'move slots 4461-5460 to B'),
    },
    {
      waits: { event: 'slot.migrating' },
      text: both(
        'The slots move from A to B one after another, while the clients keep working.',
        '槽逐个从 A 迁往 B，客户端照常工作。',
      ),
    },
    {
      waits: {
        all: [
          { event: 'slot.migrating', facts: { slot: 5_460 } },
          { metric: 'runningOperatorJobs', atMost: 0 },
        ],
      },
      text: both(
        'The migration took {elapsedS}. The clients followed their redirects, and no request failed.',
        '迁移用了 {elapsedS}。客户端跟随重定向，没有请求失败。',
      ),
    },
  ],
  goal: { all: [{ metric: 'movedRedirects', atLeast: 1 }, { not: { event: 'client.failing' } }] },
};

export const SLOTS: readonly Lesson[] = [
  KEY_SLOT,
  MOVED_REDIRECT,
  HASH_TAGS,
  ASK_REDIRECT,
  LIVE_RESHARDING,
];
