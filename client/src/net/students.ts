import { StudentRecords, type StudentRecord } from '#shared/wire/gradebook.ts';
import { erase, type Erasure } from './erasure.ts';
import { readReply } from './reply.ts';
import { fetchWith } from './sign-in.ts';

const urlOf = (code: string): string => `/api/classrooms/${encodeURIComponent(code)}/students`;

/** Throws HttpError. */
export async function fetchStudents(code: string, secret: string): Promise<StudentRecord[]> {
  return (await readReply(fetchWith(secret, urlOf(code)), StudentRecords)).students;
}

/** Throws HttpError. */
export function eraseStudent(code: string, secret: string, person: string): Promise<Erasure> {
  return erase(secret, `${urlOf(code)}?person=${encodeURIComponent(person)}`);
}
