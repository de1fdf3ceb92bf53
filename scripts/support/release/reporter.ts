import { readFileSync } from 'node:fs';
import type { Reporter, TestModule, Vitest } from 'vitest/node';
import type { TestFile } from '../test-files.ts';
import { Ledger } from './ledger.ts';

/** Names the file that holds the `Plan`. */
export const PLAN_VARIABLE = 'RELEASE_PLAN';

/** The ledger's file, and the digest of each test file's inputs, by `checkOf`. */
export type Plan = { readonly ledger: string; readonly digests: Readonly<Record<string, string>> };

export const checkOf = ({ project, file }: TestFile): string => `${project} ${file}`;

/** Writes each test file's result to the release's ledger as soon as it is known. */
export default class LedgerReporter implements Reporter {
  readonly #plan = JSON.parse(readFileSync(process.env[PLAN_VARIABLE] ?? '', 'utf8')) as Plan;
  readonly #passed = new Set<TestModule>();
  #unhandledErrors: () => readonly unknown[] = () => [];

  onInit(vitest: Vitest): void {
    this.#unhandledErrors = () => vitest.state.getUnhandledErrors();
  }

  onTestModuleEnd(module: TestModule): void {
    const states = [...module.children.allTests()].map((test) => test.result().state);
    const hasPassed = module.state() === 'passed' && states.every((state) => state === 'passed');
    this.#record(module, hasPassed);
    if (hasPassed) this.#passed.add(module);
    this.#revokeAfterErrors();
  }

  onTestRunEnd(): void {
    this.#revokeAfterErrors();
  }

  /** Files share a worker, so an error outside a test may come from any file that has run. */
  #revokeAfterErrors(): void {
    if (this.#unhandledErrors().length === 0) return;
    for (const module of this.#passed) this.#record(module, false);
    this.#passed.clear();
  }

  #record(module: TestModule, hasPassed: boolean): void {
    const check = checkOf({ project: module.project.name, file: module.relativeModuleId });
    const digest = this.#plan.digests[check];
    if (digest !== undefined) new Ledger(this.#plan.ledger).record({ check, digest, hasPassed });
  }
}
