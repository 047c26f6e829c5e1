import test from 'ava';
import { temporaryFolder } from '../../cli/application.ts';
import { followPage, needsPorts } from '../../docs/follow-page.ts';
import { pages, readPage } from '../../docs/pages.ts';
import { Reader } from '../../docs/reader.ts';
import { freePorts } from '../../free-ports.ts';

for (const path of pages.filter((page) => needsPorts(readPage(page)))) {
  test.serial(`the commands in ${path} work with a real cluster as shown`, async (t) => {
    t.timeout(600_000);
    const page = readPage(path);
    const reader = new Reader(temporaryFolder(t), await freePorts(20));
    t.teardown(() => reader.leave());
    t.is(await followPage(page, reader), page, "'make docs' puts outputs right");
  });
}
