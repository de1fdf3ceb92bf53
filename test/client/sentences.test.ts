import { expect, test } from 'vitest';
import { askedHeadline } from '#client/src/features/slides/caption-headline.ts';
import { sentencesOf, splitQuestion } from '#client/src/features/slides/sentences.ts';

/** In each text, `|` marks where a sentence ends. */
test.each([
  ['ar', 'B تكتب الأخضر. |n4 تقرأ. |على ماذا تحصل A؟ |اختر.'],
  ['ar', 'قال د. أحمد ذلك. |ثم قرأ.'],
  ['ur', 'نیٹ ورک کٹ گیا۔ |A کیا پڑھتا ہے؟'],
  ['he', 'n3 כותב אפור לפי הדו"ח. |מה n1 קורא?'],
  ['he', 'הוא כותב ב"אפור". |מה n1 קורא?'],
  ['ka', 'ქსელი გაწყდა. |რას წაიკითხავს A? |აირჩიეთ.'],
  ['km', 'មាន A, B ។ល។ ដែលសរសេរ។ |តើ A ទទួលបានអ្វី?'],
  ['ko', '노드는 셋. |A는 무엇을 읽을까요?'],
  ['es', 'La Dra. Ruiz escribe desde EE. UU. Y espera. |¿Qué lee n1? |¡Vota!'],
  ['fr', 'Mme. Roy écrit\u00a0! |Que lit n1\u202f? |Votez.'],
  ['de', 'Ada sagt ‚Halt. Warte.‘ |Dann liest n1.'],
  ['en', 'Ada says ‘Stop. Wait.’ |It’s Ben’s turn. |n1 reads.'],
  ['uz', 'Tarmoq yo‘q. |O‘qish tog‘ri ishlaydi. |A nimani ko‘radi?'],
  ['hi', 'B हरा लिखता है। |नेटवर्क कटा है। |A को क्या मिलता है?'],
  ['hi', 'डॉ. शर्मा लिखते हैं। |n1 पढ़ता है।'],
  ['am', 'አውታረ መረቡ ተቋርጧል። |A ምን ያነባል፧'],
  ['hy', 'Ցանցը կտրված է։ |Ի՞նչ է կարդում A-ն։'],
  ['my', 'B ရေးသည်၊ A ဖတ်သည်။ |ဘာရမလဲ။'],
  ['el', 'Το δίκτυο κόβεται, π.χ. στο Β. |Τι διαβάζει ο n1; |Ψηφίστε.'],
  ['ru', 'Пишут обе стороны, т. е. A и B, см. рис. 2. |Что прочитает n1?'],
  ['ko', '네트워크가 끊깁니다. |n1은 무엇을 읽습니까?'],
  ['th', 'เครือข่ายขาดเมื่อ พ.ศ. 2560 เวลา 9 น. แล้ว n1 อ่านค่าอะไร'],
  ['ja', 'Bが「止まれ。待て。」と書きます。|３．５秒かかります．|Aは何を受け取りますか。'],
  [
    'fr',
    'Les deux côtés écrivent, p. ex. n4 orange, puis n1 bleu. |M. Brewer dit « Stop. Attends. » |Que lit n1 ?',
  ],
  ['de', 'Das kennt ihr aus der 2. Vorlesung, z. B. von Prof. Lynch bzw. Nr. 3. |Es gilt R = 2. |Was nun?'],
  ['de', 'Ada sagt »Halt. Warte.« Ben schreibt. |n1 liest.'],
  ['fi', 'Solmu kirjoittaa 2. Kerran. |Mitä n1 lukee?'],
  ['en', 'Der 2. Knoten schreibt. |n1 liest.'],
  ['en', 'In the U.S. Congress votes. |n1 reads 5. |It reaches B. |etcd waits 300 ms. |n4 vs. n5 is open.'],
  ['en', 'It waits... Then "Why?" asks Ada; n1 says "Stop. Wait." |It takes ca. 1.5 s. |Done.'],
])('a text in %s is split as %s', (language, text) => {
  expect(sentencesOf(text.replaceAll('|', ''), language)).toEqual(text.split('|'));
});

test.each([
  ['الشبكة مقطوعة. ', 'على ماذا تحصل A؟ ', 'اختر.'],
  ['Το δίκτυο κόβεται. ', 'Τι διαβάζει ο n1; ', 'Ψηφίστε.'],
  ['Ցանցը կտրված է։ ', 'Ի՞նչ է կարդում A-ն։ ', 'Ընտրեք։'],
  ['አውታረ መረቡ ተቋርጧል። ', 'A ምን ያነባል፧ ', 'ምረጡ።'],
  ['Bが緑を書き込みます。ネットワークは切れています。', 'Aは何を受け取りますか。', '選んでください。'],
  ['The network is cut. n1 reads. ', 'Name its value.', ''],
])('after %s, the question is %s', (before, asked, after) => {
  expect(splitQuestion(before + asked + after)).toEqual({ before, asked, after });
});

test('a question that cannot be split is the headline as a whole', () => {
  const text = 'เครือข่ายระหว่างสองฝั่งถูกตัดขาด B เขียนสีเขียว แล้ว A จะอ่านได้ค่าอะไร';
  expect(askedHeadline(text)).toEqual({ text, detail: '' });
});
