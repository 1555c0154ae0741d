import { expect, test } from 'vitest';
import { containsAll, searchWords } from '../../src/ui/search-words.ts';

const wordsOf = (q: string) => searchWords({ query: new URLSearchParams({ q }) });

test.each([
  ['00:16:3e:9d:6c:d2', ['0016.3e9d.6cd2', '00-16-3E-9D-6C-D2', '0016-3e9d-6cd2', '00163e-9d6cd2']],
  ['10.101.0.23', ['10.101.0.23/24', '10.101.0.23/32', '10.101.0.23:25', '10.101.0.23#53']],
  [
    '2001:db8::23',
    ['2001:0DB8:0000:0000:0000:0000:0000:0023', '[2001:db8::23]:443', '2001:db8::23/64', '2001:db8::23%eth0'],
  ],
  ['10.101.0.0/24', ['10.101.0.0/24']],
  ['10.101.0.23', ['https://10.101.0.23:8443/x?y=1', 'root@10.101.0.23', '::ffff:10.101.0.23', '10.101.0.23,']],
  ['2001:db8::23', ['http://[2001:db8::23]/']],
  ['00:16:3e:9d:08:95', ['00163e9d0895', '0:16:3e:9d:8:95']],
  ['langara', ['langara:8443', 'https://langara:8443/ui']],
  ['fd42:1234', ['fd42:1234']],
  ['10.101', ['10.101']],
  ['web/www1', ['Web/WWW1']],
])('%s is found as people paste it', (word, forms) => {
  for (const form of forms) expect(wordsOf(form), form).toEqual([word]);
});

test.each([
  ['Bay 3', 'S439 Disk.Bay.3', true],
  ['Bay 3', 'S439 Bay 4 3.84TB', false],
  ['Bay 3', 'Bay 13', false],
  ['web 1', 'web1', true],
  ['db', 'web 2001:db8::1/64', false],
  ['db', 'db1 2001:db8::1/64', true],
  ['db8::1', 'web 2001:db8::1/64', true],
])('%s in "%s": %s', (query, text, isFound) => expect(containsAll(text, wordsOf(query))).toBe(isFound));
