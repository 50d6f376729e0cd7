/**
 * One Lua as part of a world: what it keeps from call to call, and the call that is under way.
 *
 * It copies and lists itself without recursion, for a script may have linked a million tables one behind the other.
 */
import { Bytes, FIRST_OWN_ID, MEMORY_BYTES_MAX, meter, outOfMemory } from './meter.ts';
import { Cell, Frame, LuaFunction, LuaTable, Machine, Thread } from './values.ts';

type Part = LuaTable | LuaFunction | Cell | Frame | Thread | Machine;
type Fields = Record<string, unknown>;

/** Whether it belongs to one Lua alone, unlike code and the libraries' tables. */
function isOwn(value: unknown): value is Part {
  if (value instanceof LuaTable || value instanceof LuaFunction || value instanceof Thread)
    return value.id >= FIRST_OWN_ID;
  return value instanceof Cell || value instanceof Frame || value instanceof Machine;
}

/** The values and parts that it leads to. */
function contentsOf(part: Part): readonly (readonly unknown[])[] {
  if (part instanceof LuaTable) return [part.array, part.keys, part.values, [part.meta]];
  if (part instanceof LuaFunction) return [part.upvalues];
  if (part instanceof Cell) return [[part.value]];
  if (part instanceof Thread) return [[part.frame, part.resumer]];
  if (part instanceof Machine) return [[part.thread, part.frame], part.outcome ?? []];
  return [part.registers, part.upvalues, part.varargs, part.results, [part.caller]];
}

function shallowCopy(part: Part): Part {
  if (part instanceof LuaTable) return Object.assign(new LuaTable(), part, { lookup: null });
  if (part instanceof LuaFunction) return Object.assign(new LuaFunction(part.code), part);
  if (part instanceof Cell) return new Cell(part.value);
  if (part instanceof Thread) return Object.assign(new Thread(part.frame), part);
  if (part instanceof Frame) return Object.assign(new Frame(part.proto, [], null), part);
  return Object.assign(new Machine(part.thread, part.globals, part.registry), part);
}

/** Garbage that may gather before what is held is measured again, bytes. */
const GARBAGE_BYTES_MIN = 4 * 1024 * 1024;

export class LuaState {
  registry: LuaTable = Object.assign(new LuaTable(), { id: FIRST_OWN_ID });
  machine: Machine | null = null;
  /** Bytes held when they were last measured. */
  heldBytes = 0;
  /** The meter's counts while another Lua has it. */
  private bytes = 0;
  private ids = FIRST_OWN_ID;
  private isNanPositive = false;

  /** The meter counts for this Lua from now on. */
  enter(steps: number): void {
    meter.left = steps;
    meter.uncomputed = 0;
    meter.bytes = this.bytes;
    meter.ids = this.ids;
    meter.isNanPositive = this.isNanPositive;
  }

  /** Takes its counts back. @throws FatalError if it holds too much */
  leave(): void {
    if (meter.bytes > 2 * this.heldBytes + GARBAGE_BYTES_MIN) meter.bytes = this.measure();
    this.bytes = meter.bytes;
    this.ids = meter.ids;
    this.isNanPositive = meter.isNanPositive && this.machine !== null;
    if (this.heldBytes > MEMORY_BYTES_MAX) throw outOfMemory();
  }

  measure(): number {
    let bytes = 0;
    /** A long string that comes again is mostly the same one. */
    const lastOfLength = new Map<number, string>();
    const parts = this.walk((value) => {
      bytes += Bytes.item;
      if (typeof value !== 'string' || lastOfLength.get(value.length) === value) return;
      lastOfLength.set(value.length, value);
      // Reading it makes one piece of a string that was joined from many, each of which takes room.
      value.charCodeAt(0);
      bytes += value.length;
    });
    this.heldBytes = bytes + parts.size * Bytes.object;
    return this.heldBytes;
  }

  /** Shows all that its parts hold. @returns all own parts, in an order that equal states share */
  private walk(visit: (value: unknown) => void): Set<Part> {
    const parts = new Set<Part>([this.registry]);
    if (this.machine !== null) parts.add(this.machine);
    const take = (value: unknown): void => {
      visit(value);
      if (typeof value === 'object' && isOwn(value)) parts.add(value);
    };
    for (const part of parts) for (const list of contentsOf(part)) list.forEach(take);
    return parts;
  }

  copy(): LuaState {
    const twins = new Map<unknown, Part>();
    for (const part of this.walk(() => {})) twins.set(part, shallowCopy(part));
    const twinOf = (value: unknown): unknown =>
      typeof value === 'object' ? (twins.get(value) ?? value) : value;
    const state = Object.assign(new LuaState(), this);
    for (const twin of [...twins.values(), state] as unknown as Fields[]) {
      for (const name in twin) {
        const field = twin[name];
        twin[name] = Array.isArray(field) && field.length > 0 ? field.map(twinOf) : twinOf(field);
      }
    }
    return state;
  }

  /** With `length`, for `hashState`: all contents, each part by its place among them. */
  *[Symbol.iterator](): Iterator<unknown> {
    const places = new Map<unknown, number>();
    for (const part of this.walk(() => {})) places.set(part, places.size);
    const plain = (value: unknown): unknown => {
      if (value instanceof Map || value === null) return null;
      if (typeof value !== 'object' && typeof value !== 'function') return value;
      return `#${places.get(value) ?? -((value as Partial<LuaTable>).id ?? 0)}`;
    };
    for (const part of [this, ...places.keys()] as Fields[]) {
      for (const field of Object.values(part))
        yield Array.isArray(field) ? field.map(plain) : plain(field);
    }
  }

  get length(): number {
    return this.ids;
  }
}
