import { checkCycles, checkDeadFiles, checkImports, type ImportTable } from './tidy-imports.ts';
import { checkHygiene, type HygieneTable } from './tidy-hygiene.ts';
import { checkKernel, type PurityTable } from './tidy-purity.ts';
import type { Fault, Project } from './tidy-source.ts';

export type Rules = {
  readonly imports: ImportTable;
  readonly purity: PurityTable;
  readonly hygiene: HygieneTable;
};

/** Every violation in the given files. It reads nothing from disk. */
export function checkProject(project: Project, rules: Rules): Fault[] {
  return [
    ...checkImports(project, rules.imports),
    ...checkCycles(project),
    ...checkDeadFiles(project, rules.imports),
    ...project.flatMap((file) => [...checkKernel(file, rules.purity), ...checkHygiene(file, rules.hygiene)]),
  ];
}
