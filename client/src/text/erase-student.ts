/** The confirmation before an instructor erases a student. */
export const eraseStudentWords = (name: string) =>
  ({
    name,
    open: 'Erase',
    title: 'Erase this student?',
    text: `This removes ${name} from the class, and permanently erases their name, student ID and marks. If they joined more than once, erase their other entries on the class’s page.`,
    cancel: 'Keep the marks',
    confirm: 'Erase the student',
    done: `${name} was erased.`,
  }) as const;
