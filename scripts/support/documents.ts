import { SYSTEMS } from '#shared/systems/index.ts';
import { benchmarksText, readBenchOutputs } from './benchmarks-text.ts';
import { cliText } from './cli-text.ts';
import { httpText } from './http-text.ts';
import { readMeasurements } from './measured/folder.ts';
import { measuredText } from './measured/measured-text.ts';
import { systemsText } from './overview-text.ts';
import { play } from './scenarios/play.ts';
import { scenarioResultsText, type PlayedSystem } from './scenarios/scenario-table.ts';
import { SCENARIOS } from './scenarios/scenarios.ts';
import { scenariosText } from './scenarios/scenarios-text.ts';
import { SUBJECTS } from './scenarios/subjects.ts';
import { systemText } from './system-text.ts';

/**
 * The documents that are made from code, by their paths from docs/reference/. Takes some 20 seconds, because every system is
 * played in every scenario. `before`: a document as it stands, or '' where there is none; what people wrote is kept.
 */
export function documents(before: (name: string) => string): ReadonlyMap<string, string> {
  const played = SUBJECTS.map((subject): PlayedSystem => {
    return {
      subject,
      scenarios: SCENARIOS.map((scenario) => ({ id: scenario.id, played: play(subject, scenario) })),
    };
  });
  const measurements = readMeasurements();
  const measured = new Set([...measurements.values()].map(({ script }) => script.system));
  return new Map([
    ['benchmarks.md', benchmarksText(before('benchmarks.md'), readBenchOutputs())],
    ['http.md', httpText()],
    ['cli.md', cliText()],
    ['scenarios.md', scenariosText()],
    ['systems.md', systemsText(played)],
    ['measured.md', measuredText(measurements)],
    ...SYSTEMS.flatMap((system): [string, string][] => {
      const name = `systems/${system.id}.md`;
      const own = played.filter(({ subject }) => subject.system === system);
      return [
        [name, systemText(system, own, measured.has(system.id), before(name))],
        [`../../test/scenario-results/${system.id}.md`, scenarioResultsText(system.title, own)],
      ];
    }),
  ]);
}
