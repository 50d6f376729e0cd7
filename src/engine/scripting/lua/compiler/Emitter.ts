/** Gathers the instructions of one function and hands out its registers. Constants have registers, too. */
import type { CallName, Instruction, Proto, Value } from '../values.ts';
import type { Label } from './instructions.ts';
import type { FunctionBody, Variable } from './syntax.ts';

export class Emitter {
  /** The register of each local variable. */
  readonly homes = new Map<Variable, number>();
  /** Where `break` goes, innermost last. */
  readonly exits: Label[] = [];
  readonly body: FunctionBody;
  /** Compiles a function inside this one. */
  readonly compile: (body: FunctionBody) => Proto;
  /** Of the instructions that follow. */
  line = 1;
  private readonly code: Instruction[] = [];
  private readonly lines: number[] = [];
  private readonly callNames = new Map<number, CallName>();
  private readonly registers: Value[] = [];
  private readonly constants = new Map<Value, number>();
  /** Registers for variables and passing values, as a stack of which `used` are taken. */
  private readonly stack: number[] = [];
  private used = 0;

  constructor(body: FunctionBody, compile: (body: FunctionBody) => Proto) {
    this.body = body;
    this.compile = compile;
  }

  emit(instruction: Instruction, line = this.line): void {
    this.line = line;
    this.code.push(instruction);
    this.lines.push(line);
  }

  /** The next instruction calls a function of this name. */
  nameCall(name: CallName): void {
    this.callNames.set(this.code.length, name);
  }

  /** The label means the next instruction. */
  place(label: Label = { pc: 0 }): Label {
    label.pc = this.code.length;
    return label;
  }

  /** As in Lua, of 0 and -0 the one that comes first stands for both. */
  constant(value: Value): number {
    const register = this.constants.get(value) ?? this.registers.push(value) - 1;
    this.constants.set(value, register);
    return register;
  }

  /** A register that is free until the `within` around it ends. */
  take(): number {
    return (this.stack[this.used++] ??= this.registers.push(undefined) - 1);
  }

  /** Frees the registers that were taken after this one. */
  freeAbove(register: number): void {
    this.used = this.stack.lastIndexOf(register, this.used - 1) + 1;
  }

  within(work: () => void): void {
    const { used } = this;
    work();
    this.used = used;
  }

  finish(source: string): Proto {
    const { code, lines, callNames, registers } = this;
    const { parameters, isVararg } = this.body;
    const shape = { parameters: parameters.length, isVararg, catchAt: -1 };
    return { code, source, lines, callNames, registers, ...shape };
  }
}
