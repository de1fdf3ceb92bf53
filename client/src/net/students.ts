import { StudentRecords, type StudentRecord } from '#shared/wire/gradebook.ts';
import { expectOk, readReply } from './reply.ts';
import { fetchWith } from './sign-in.ts';

const urlOf = (code: string): string => `/api/classrooms/${encodeURIComponent(code)}/students`;

/** Throws HttpError. */
export async function fetchStudents(code: string, secret: string): Promise<StudentRecord[]> {
  return (await readReply(fetchWith(secret, urlOf(code)), StudentRecords)).students;
}

/** Throws HttpError. */
export async function eraseStudent(code: string, secret: string, person: string): Promise<void> {
  await expectOk(
    fetchWith(secret, `${urlOf(code)}?person=${encodeURIComponent(person)}`, { method: 'DELETE' }),
  );
}
