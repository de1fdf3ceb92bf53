import { expect, test } from 'vitest';
import { filledFile, planFill } from '#client/src/features/results/course-gradebook/fill.ts';
import { readCourse, withoutColumns } from '../support/course-gradebook.ts';
import { rowOf, tableOf } from '../support/marks-table.ts';

/** Ada has three of four right. Where the file states no maximum, the teacher enters 10. */
function fill(bytes: Buffer, studentId = '700101') {
  const course = readCourse(bytes, [{ name: 'Ada', studentId }]);
  const [{ index, maximum }] = course.columns;
  const plan = planFill(course, tableOf([rowOf('Ada', '+++-', { studentId })]), {
    column: index,
    source: 'total',
    maximum: maximum ?? 10,
    matchesNames: false,
    replacesGrades: true,
  });
  return { course, plan, bytes: Buffer.from(filledFile(course, plan, index)) };
}

const MOODLE = `"First name","Last name","ID number","Email address","CAP class (Real)","Course total (Real)","Last downloaded from this course"
Ada,Example,700101,ada@uni.example,«-|7.5»,56.50,1793610000`;
const WORKSHEET =
  'Identifier,Full name,ID number,Email address,Status,Grade,Maximum Grade,Grade can be changed,Last modified (grade),Feedback comments';

/** Modelled on exports. Each has one column to offer, with this maximum; `«before|after»` is Ada's cell in it. */
const EXPORTS: [name: string, maximum: number | null, template: string][] = [
  [
    'Blackboard in Spanish',
    10,
    `"Apellidos","Nombre","Nombre de usuario","ID de estudiante","Último acceso","Disponibilidad","Total [Puntos totales: hasta 30 Puntuación] |1","Clase CAP [Puntos totales: 10 Puntuación] |510001"
"Ejemplo","Ada","ada","700101","2026-11-02 09:00:00","Sí","","«|7.5»"`,
  ],
  [
    'Blackboard in French, with decimal commas only in its total',
    2.4,
    `Nom\tCode\tDernier accès\tTotal [Total des pts\u00A0: jusqu'à 30 Note] |1\tCAP [v2: 3] [Total des pts\u00A0: 2,4 Note] |2
Ada\t700101\t02.11.26\t12,50\t«|1,8»`,
  ],
  ['Blackboard in Chinese', 20, '姓,学号,可用性,CAP [总分：20 分数] |2\nAda,700101,是,«|15»'],
  [
    'Blackboard with feedback columns',
    1000,
    'Username,"CAP [Total Pts: 1,000 Score] |2",Grading Notes,Notes Format\n700101,«|750»,,',
  ],
  [
    'Blackboard with an ambiguous maximum',
    null,
    'Benutzername,CAP [Gesamtpunkte: 10.000 Ergebnis] |2\n700101,«|7.5»',
  ],
  [
    'Blackboard with other displays',
    100,
    `Username,A [Total Pts: 10 Percentage] |1,B [Total Pts: 10 Letter] |2,C [Total Pts: 0 Text] |3,CAP [Total Pts: 100 Percentage] |4
700101,,,,«|75»`,
  ],
  ['Moodle with an item named like a personal detail', null, MOODLE.replace('CAP class', 'Availability')],
  ['Moodle with colons', null, MOODLE.replaceAll(',', ':')],
  ['Moodle with semicolons', null, MOODLE.replaceAll(',', ';')],
  ['Moodle with semicolons and no numbers', null, MOODLE.replaceAll(',', ';').replace('56.50', '-')],
  ['Moodle with an item that sounds like a total', null, MOODLE.replace('CAP class', 'Total order')],
  [
    'Moodle in German, saved by a spreadsheet',
    null,
    `Vorname;ID-Nummer;Abteilung;CAP (Prozent);CAP (Punkte);CAP (Noten);CAP (Feedback);Kurs gesamt (Punkte);Zuletzt aus diesem Kurs geladen
Ada;700101;;-;«-|7.5»;-;;56,5;1,79E+09`,
  ],
  [
    'Moodle in Spanish',
    null,
    'Nombre;Apellido(s);Número de ID;Institución;Tarea:CAP (Real);Total del curso (Real)\nAda;Ejemplo;700101;;«-|7.5»;-',
  ],
  [
    'Moodle in a language without known words',
    null,
    `Jina;Namba;Idara;CAP (Asilimia);CAP (Halisi);Ilipakuliwa
Ada;700101;;-;«-|7.5»;1793610000«
Ben;700102;;50 %;5;1793610000|»`,
  ],
  [
    'a Moodle worksheet',
    20,
    `${WORKSHEET}\nParticipant 9001,Ada Example,700101,ada@uni.example,No submission,«|15»,20.00,Yes,-,`,
  ],
  [
    'a Moodle worksheet in German',
    10,
    `ID,Vollständiger Name,Matrikelnummer,Status,Bewertung,Bestwertung,Bewertung kann geändert werden,Feedback als Kommentar
Teilnehmer/in9001,Ada,700101,Keine Abgabe,«|7.5»,"10,00",Ja,`,
  ],
  [
    'a Moodle worksheet in Polish',
    20,
    `Identyfikator,Imię i nazwisko,Numer,Status,Ocena,Maksymalna ocena,Ocena może być zmieniona,Ostatnia modyfikacja (ocena),Komentarz
Uczestnik 9001,Ada,700101,Brak,«|15»,"20,00",Tak,-,`,
  ],
  [
    'Gradescope',
    20,
    `First Name,Last Name,SID,Email,Sections,CAP,CAP - Max Points,CAP - Submission Time,CAP - Lateness (H:M:S),Total Lateness (H:M:S)
Ada,Example,700101,ada@uni.example,,«|15»,20.0,,,`,
  ],
  [
    'Brightspace with every kind of value',
    20,
    `OrgDefinedId,Lab section,CAP Weighted Grade <Numeric MaxPoints:20 Weight:5>,CAP Points Grade <Numeric MaxPoints:20 Weight:5 Category:Labs CategoryWeight:10>,CAP Scheme Symbol,Note Text Grade <Text>,Sum Points Grade <Calculated>,Labs Subtotal Numerator,End-of-Line Indicator
#700101,,,«|15»,,,,,#`,
  ],
  [
    'Brightspace in French',
    20,
    `Code,CAP Note pondérée <Numérique Points max.:20>,CAP Note en points <Numérique Points max.:20>,CAP Symbole du barème,Fin de ligne
#700101,,«|15»,,#`,
  ],
  [
    'Canvas in Spanish',
    10,
    `Estudiante;ID;SIS User ID;Sección;Notas;CAP (12);Puntaje actual
    Puntos posibles;;;;;10,00;(solo lectura)
Ejemplo, Ada;501;700101;A;;«|7,5»;`,
  ],
  [
    'Canvas with an assignment without points',
    null,
    'Student,ID,CAP (12)\nPoints Possible,,0.00\nAda,700101,«|7.5»',
  ],
  [
    'a spreadsheet with more colons than commas',
    null,
    `ID,Seen,CAP\n700101,09:00:00-10:00:00,«|7.5»${'\n7,09:00:00-10:00:00,'.repeat(5)}`,
  ],
  [
    'a spreadsheet with only remarks so far',
    20,
    'ID,Degree,CAP [20]\n700101,BSc,«|15»\n700102,BSc,absent\n700103,MSc,#N/A',
  ],
  ['a spreadsheet with vertical bars', null, 'Student name|ID|Degree|CAP|Total\nAda|700101|BSc|«|7.5»|'],
];

/** The columns of other items, totals and notes, by the start of an export's name. */
const OTHER_GRADES = Object.entries({
  'Blackboard in Spanish': [6],
  'Blackboard in French': [3],
  'Blackboard with other displays': [1, 2, 3],
  'Moodle with': [5],
  'Moodle in German': [3, 5, 6, 7],
  'Moodle in Spanish': [5],
  'Moodle in a language': [3],
  'Brightspace with': [2, 4, 5, 6, 7],
  'Brightspace in French': [1, 3],
  'Canvas in Spanish': [4, 6],
});

const before = (template: string): string => template.replace(/«(.*?)\|(.*?)»/gs, '$1');
const after = (template: string): string => template.replace(/«(.*?)\|(.*?)»/gs, '$2');

test.each(EXPORTS)('%s offers one column, whose maximum is %s', (site, maximum, template) => {
  const expected = withoutColumns(after(template), OTHER_GRADES.find(([name]) => site.startsWith(name))?.[1]);
  for (const encoding of ['utf8', 'utf16le'] as const) {
    const { course, bytes } = fill(Buffer.from(`\uFEFF${before(template)}`, encoding));
    expect(course.columns.map((column) => column.maximum)).toEqual([maximum]);
    expect(bytes.toString(/Canvas|Moodle/.test(site) ? 'utf8' : encoding)).toBe(`\uFEFF${expected}`);
  }
});

test('a username is found under a title in an unknown language and encoding', () => {
  const template =
    '\xC8\xEC\xFF,\xCB\xEE\xE3\xE8\xED,CAP [\xC1\xE0\xEB\xEB\xFB: 20] |2\n\xC0\xE4\xE0,ada,«|15»';
  expect(fill(Buffer.from(before(template), 'latin1'), 'Ada').bytes.toString('latin1')).toBe(after(template));
});

test.each([
  ['Assignment: CAP', true],
  ['SCORM package: CAP', true],
  ['Tarea:CAP', true],
  ['作业：CAP', true],
  ['H5P: CAP', true],
  ['CAP class', false],
  ['Week 3: CAP', false],
])('Moodle’s column %s belongs to an activity: %s', (title, isActivity) => {
  const { course } = fill(Buffer.from(before(MOODLE).replace('CAP class', title)));
  expect(course.columns).toMatchObject([{ isActivity }]);
});

test('a worksheet keeps only its filled rows, without those that are locked', () => {
  const rows = [
    '1,Ben,700102,,,«|»,20.00,No',
    '2,Ada,700101,,,«|15»,20.00,Yes',
    '3,Cleo,700103,,,,20.00,Yes',
  ];
  const [ben, ada, cleo] = rows.map((row) => `Participant ${row},-,"Good,\r\nbut late"\r\n`);
  const { bytes } = fill(Buffer.from(before(`${WORKSHEET}\r\n${ben}${ada}${cleo}`)));
  expect(bytes.toString()).toBe(after(`${WORKSHEET}\r\n${ada}`));
});

test('student numbers are not taken for the time of a Moodle export', () => {
  const template = 'Name,ID,CAP\nAda,2026010101,«|7.5»\nBen,2026010102,\nBen,2026010102,';
  expect(fill(Buffer.from(before(template)), '2026010101').bytes.toString()).toBe(after(template));
});

test.each([
  ['as exported', `${WORKSHEET}\nParticipant 1,Ada,700101,,Graded,,20.00,No,-,`],
  [
    'in Basque',
    `Identifikatzailea,Izena,ID zenbakia,Kalifikazioa,Gehienezkoa,Alda daiteke,Azken aldaketa (kalifikazioa)
Partaidea 1,Ada,700101,,"20,00",Ez,-
Partaidea 2,Ben,700102,,"20,00",Bai,-`,
  ],
  [
    'with its columns reordered',
    `Grade can be changed,Identifier,Full name,ID number,Grade,Maximum Grade,Exchange student
No,Participant 1,Ada,700101,,20.00,Yes
Yes,Participant 2,Ben,700102,,20.00,No`,
  ],
  [
    'with its columns reordered, in German',
    `ID,Bewertung kann geändert werden,Vollständiger Name,Matrikelnummer,Bestwertung,Bewertung
Teilnehmer/in1,Nein,Ada,700101,"20,00",`,
  ],
])('a grade that Moodle has locked is not reported as filled: %s', (_, worksheet) => {
  const { plan } = fill(Buffer.from(worksheet));
  expect([plan.filled.length, plan.kept.length]).toEqual([0, 1]);
});

test.each([
  [
    'OrgDefinedId,CAP class Scheme Symbol,Lab 1 Scheme Symbol,End-of-Line Indicator\n#7,,80 %,#',
    '“Points grade”',
  ],
  [
    'Username,CAP Weighted Grade <Numeric MaxPoints:10 Weight:5>,End-of-Line Indicator\n#7,,#',
    '“Points grade”',
  ],
  ['Username,Calculated Final Grade Scheme Symbol,End-of-Line Indicator\n#7,,#', 'add an item'],
  [before(MOODLE).replaceAll('Real', 'Percentage'), '“Real”'],
  [before(MOODLE).replaceAll('Real', 'Letter'), '“Real”'],
  ['Prénom,Adresse de courriel,Département,CAP (Pourcentage)\nAda,ada@uni.example,,-', '“Real”'],
  ['ID number,Course total (Real)\n7,-', 'add an item'],
  [
    `${WORKSHEET.replace('Maximum Grade', 'Scale')}\nParticipant 1,Ada,7,,,,"Fail\nPass",Yes,-,`,
    'on a scale',
  ],
  ['Username,CAP [Total Pts: 10 Percentage] |2\nada,', 'set it to Score'],
  ['Student ID CAP\nAda 7', 'separated by commas'],
])('%j is refused with the advice: %s', (text, advice) => {
  expect(() => readCourse(text, [])).toThrow(advice);
});
