import test from 'ava';
import { playSteps, type Steps } from './play-steps.ts';

const CASES: Readonly<Record<string, Steps>> = {
  'synchronous functions read, write, list, move and delete': (fs, folder, print) => {
    const file = `${folder}/a.txt`;
    fs.writeFileSync(file, 'héllo');
    fs.appendFileSync(file, Buffer.from(' world'));
    print(fs.readFileSync(file, 'utf8'), fs.readFileSync(file).length, fs.statSync(file).size);
    fs.writeFileSync(file, 'x');
    print(fs.readFileSync(file, { encoding: 'hex' }), fs.existsSync(file), fs.existsSync(`${file}/b`));
    print(
      fs.mkdirSync(`${folder}/b/c`, { recursive: true }),
      fs.mkdirSync(`${folder}/b/c`, { recursive: true }),
    );
    fs.renameSync(file, `${folder}/b/d.txt`);
    print(fs.readdirSync(folder), fs.readdirSync(folder, { recursive: true }).sort());
    const entries = fs.readdirSync(`${folder}/b`, { withFileTypes: true });
    print(entries.map((entry) => [entry.name, entry.isFile(), entry.isDirectory()]).sort());
    fs.copyFileSync(`${folder}/b/d.txt`, `${folder}/e.txt`);
    fs.truncateSync(`${folder}/e.txt`, 3);
    print([...fs.readFileSync(`${folder}/e.txt`)], fs.realpathSync(`${folder}/b/../e.txt`));
    fs.unlinkSync(`${folder}/e.txt`);
    fs.rmSync(`${folder}/b`, { recursive: true });
    fs.rmSync(`${folder}/b`, { force: true });
    print(fs.readdirSync(folder), fs.statSync(`${folder}/b`, { throwIfNoEntry: false }) === undefined);
  },
  'errors have the fields and texts of Node': (fs, folder, print) => {
    fs.writeFileSync(`${folder}/file`, '');
    fs.mkdirSync(`${folder}/full/inside`, { recursive: true });
    const NEVER_OPEN = 1_000_000_000;
    const failing: readonly (() => unknown)[] = [
      () => fs.readFileSync(`${folder}/none`),
      () => fs.readFileSync(folder),
      () => fs.readFileSync(`${folder}/file/none`),
      () => fs.writeFileSync(`${folder}/none/file`, ''),
      () => fs.writeFileSync(folder, ''),
      () => fs.writeFileSync(`${folder}/file`, '', { flag: 'wx' }),
      () => fs.mkdirSync(`${folder}/file`),
      () => fs.mkdirSync(`${folder}/file`, { recursive: true }),
      () => fs.mkdirSync(`${folder}/file/deep/er`, { recursive: true }),
      () => fs.mkdirSync(`${folder}/none/deep`),
      () => fs.readdirSync(`${folder}/none`),
      () => fs.readdirSync(`${folder}/file`),
      () => fs.rmdirSync(`${folder}/full`),
      () => fs.rmdirSync(`${folder}/file`),
      () => fs.unlinkSync(`${folder}/full`),
      () => fs.unlinkSync(`${folder}/none`),
      () => fs.renameSync(`${folder}/none`, `${folder}/other`),
      () => fs.renameSync(`${folder}/file`, `${folder}/full`),
      () => fs.renameSync(`${folder}/full`, `${folder}/file`),
      () => fs.renameSync(`${folder}/full`, `${folder}/full/inside/deeper`),
      () => fs.statSync(`${folder}/none`),
      () => fs.accessSync(`${folder}/none`),
      () => fs.accessSync(`${folder}/file`, fs.constants.X_OK),
      () => fs.realpathSync.native(`${folder}/none`),
      () => fs.copyFileSync(`${folder}/none`, `${folder}/other`),
      () => fs.copyFileSync(`${folder}/file`, `${folder}/file`, fs.constants.COPYFILE_EXCL),
      () => fs.truncateSync(`${folder}/none`),
      () => fs.openSync(`${folder}/none`, 'r+'),
      () => fs.readSync(NEVER_OPEN, Buffer.alloc(1)),
      () => fs.writeSync(NEVER_OPEN, 'x'),
      () => fs.fstatSync(NEVER_OPEN),
      () => fs.writeSync(fs.openSync(`${folder}/file`, 'r'), 'x'),
    ];
    for (const fail of failing) {
      try {
        fail();
        print(`${fail}`, 'succeeds');
      } catch (error) {
        const { message, code, errno, syscall, path } = error as NodeJS.ErrnoException;
        print(message, code, errno, syscall, path);
      }
    }
  },
  // The texts of these differ between versions of Node.
  'rm refuses what is absent, and folders': (fs, folder, print) => {
    for (const path of [`${folder}/none`, folder]) {
      try {
        fs.rmSync(path);
        print(path, 'deleted');
      } catch (error) {
        print((error as NodeJS.ErrnoException).code);
      }
    }
  },
  'arguments of a wrong type are refused with the codes of Node': async (fs, folder, print) => {
    const failing: readonly (() => unknown)[] = [
      () => fs.readFileSync(undefined as never),
      () => fs.readFileSync('a\0b'),
      () => fs.writeFileSync(`${folder}/file`, {} as never),
      () => fs.readFile(`${folder}/file`, undefined as never),
      () => fs.openSync(`${folder}/file`, 'q'),
      () => fs.readFileSync(`${folder}/file`, 'klingon' as never),
      () => fs.promises.writeFile(`${folder}/file`, {} as never),
    ];
    for (const fail of failing) {
      try {
        await fail();
        print(`${fail}`, 'succeeds');
      } catch (error) {
        const { name, code } = error as NodeJS.ErrnoException;
        print(name, code);
      }
    }
  },
  'callbacks and promises give what synchronous functions do': async (fs, folder, print) => {
    const file = `${folder}/a`;
    await new Promise<void>((done) => {
      fs.writeFile(file, 'one', (failed) => {
        fs.readFile(file, 'utf8', (error, text) => {
          print(failed, error, text);
          fs.readFile(`${file}b`, (absent, nothing) => {
            print(absent?.message, nothing);
            fs.exists(file, (isThere) => {
              print(isThere);
              done();
            });
          });
        });
      });
    });
    const { promises } = fs;
    await promises.appendFile(file, ' two');
    print(await promises.readFile(file, 'utf8'), (await promises.stat(file)).isFile());
    print(await promises.mkdir(`${folder}/b`), await promises.readdir(folder));
    await promises.rename(file, `${folder}/b/a`);
    await promises.rm(`${folder}/b`, { recursive: true });
    await promises.unlink(file).catch(({ message }) => print(message));
    print(await promises.access(folder));
    const stack = await new Promise((done) => fs.stat(file, (error) => done(error?.stack)));
    print(stack);
  },
  'open files are read and written in parts': async (fs, folder, print) => {
    const fd = fs.openSync(`${folder}/a`, 'w+');
    print(
      fs.writeSync(fd, 'hello'),
      fs.writeSync(fd, Buffer.from('a world'), 1, 6),
      fs.writeSync(fd, 'J', 0),
    );
    const buffer = Buffer.alloc(8, '.');
    print(fs.readSync(fd, buffer, 2, 5, 0), `${buffer}`, fs.readSync(fd, buffer), fs.fstatSync(fd).size);
    fs.ftruncateSync(fd, 4);
    fs.writeSync(fd, 'end', 6);
    fs.closeSync(fd);
    print(fs.readFileSync(`${folder}/a`, 'latin1'));
    const handle = await fs.promises.open(`${folder}/a`, 'a+');
    print((await handle.write('!')).bytesWritten, (await handle.stat()).size);
    const { bytesRead, buffer: read } = await handle.read(Buffer.alloc(4), 0, 4, 0);
    print(bytesRead, `${read}`);
    await handle.sync();
    print(await handle.readFile('utf8'));
    await handle.close();
    await handle.close();
    await fs.promises.writeFile(`${folder}/b`, 'of a path');
    print(handle.fd, await fs.promises.readFile(`${folder}/b`, 'utf8'));
  },
  'a file that is deleted while it is open can still be read': (fs, folder, print) => {
    fs.writeFileSync(`${folder}/a`, 'still here');
    const fd = fs.openSync(`${folder}/a`, 'r');
    fs.unlinkSync(`${folder}/a`);
    print(fs.readFileSync(fd, 'utf8'), fs.existsSync(`${folder}/a`));
    fs.closeSync(fd);
  },
  'streams carry files in chunks, and report what is absent': async (fs, folder, print) => {
    const output = fs.createWriteStream(`${folder}/a`);
    for (let line = 0; line < 9000; line += 1) output.write(`line ${line}\n`);
    await new Promise<void>((done) => output.end(done));
    let chunks = 0;
    let text = '';
    for await (const chunk of fs.createReadStream(`${folder}/a`, 'utf8')) {
      chunks += 1;
      text += chunk;
    }
    print(chunks, text.length, text.slice(-10));
    for await (const part of fs.createReadStream(`${folder}/a`, { start: 5, end: 12 })) print(`${part}`);
    const failure = await new Promise<Error>((done) =>
      fs.createReadStream(`${folder}/none`).on('error', done),
    );
    print(failure.message, fs.createReadStream(`${folder}/a`).on('error', () => {}) instanceof fs.ReadStream);
    const handle = await fs.promises.open(`${folder}/a`);
    for await (const part of handle.createReadStream({ end: 3 })) print(`${part}`);
  },
  'new files and folders get their mode, less the umask': (fs, folder, print) => {
    const file = `${folder}/a`;
    fs.writeFileSync(file, '', { mode: 0o622 });
    fs.writeFileSync(file, '', { mode: 0o644 });
    fs.closeSync(fs.openSync(`${file}b`, 'w', '755'));
    fs.mkdirSync(`${file}c/d`, { recursive: true, mode: 0o750 });
    fs.mkdirSync(`${file}e`, 0o700);
    const paths = [file, `${file}b`, `${file}c`, `${file}c/d`, `${file}e`, fs.mkdtempSync(file)];
    print(paths.map((path) => fs.statSync(path).mode));
  },
  'modes are changed, and copied with a file': async (fs, folder, print) => {
    const file = `${folder}/a`;
    fs.writeFileSync(file, 'text');
    fs.chmodSync(file, 0o777);
    fs.accessSync(file, fs.constants.X_OK);
    fs.copyFileSync(file, `${file}b`);
    const handle = await fs.promises.open(file);
    await handle.chmod('640');
    print((await handle.stat()).mode, fs.statSync(`${file}b`).mode);
    await handle.close();
  },
  'a file can be given to its owner': async (fs, folder, print) => {
    const file = `${folder}/a`;
    fs.writeFileSync(file, 'text');
    const { uid, gid } = fs.statSync(file);
    const handle = await fs.promises.open(file);
    print(fs.chownSync(file, uid, gid), fs.lchownSync(file, -1, gid), await handle.chown(uid, -1));
    print(fs.statSync(file).uid === process.getuid?.());
    await handle.close();
  },
  'times are set from seconds, text and dates': async (fs, folder, print) => {
    const file = `${folder}/a`;
    fs.writeFileSync(file, 'text');
    fs.utimesSync(file, 1000.5, '2000');
    print(fs.statSync(file).atimeMs, fs.statSync(file).mtime, fs.statSync(file).ctimeMs > 2e6);
    await fs.promises.lutimes(folder, new Date(5000), new Date(7250));
    print(fs.statSync(folder).mtime.getTime());
  },
  'a write changes the time of its file, and a new name that of its folder': (fs, folder, print) => {
    const file = `${folder}/a`;
    fs.writeFileSync(file, 'text');
    const fd = fs.openSync(file, 'r+');
    fs.futimesSync(fd, 1, 1);
    fs.utimesSync(folder, 1, 1);
    fs.renameSync(file, `${file}b`);
    print(fs.fstatSync(fd).mtimeMs, fs.statSync(folder).mtimeMs > 1000);
    fs.writeSync(fd, 'x');
    print(fs.fstatSync(fd).mtimeMs > 1000);
    fs.closeSync(fd);
  },
  'hard links share one file': (fs, folder, print) => {
    const file = `${folder}/a`;
    fs.writeFileSync(file, 'text');
    fs.linkSync(file, `${file}b`);
    fs.appendFileSync(`${file}b`, '!');
    print(fs.readFileSync(file, 'utf8'), fs.statSync(file).nlink);
    print([`${file}b`, folder].map((path) => fs.statSync(path).ino === fs.statSync(file).ino));
    fs.renameSync(file, `${file}b`);
    print(fs.readdirSync(folder));
  },
  'links are counted down when names go': (fs, folder, print) => {
    const file = `${folder}/a`;
    fs.writeFileSync(file, 'text');
    const fd = fs.openSync(file, 'r');
    fs.mkdirSync(`${folder}/b`);
    for (const name of ['b/a', 'c']) fs.linkSync(file, `${folder}/${name}`);
    fs.rmSync(`${folder}/b`, { recursive: true });
    print(fs.fstatSync(fd).nlink);
    fs.writeFileSync(`${folder}/d`, 'other');
    fs.renameSync(`${folder}/d`, `${folder}/c`);
    fs.unlinkSync(file);
    print(fs.fstatSync(fd).nlink, fs.readFileSync(fd, 'utf8'));
    fs.closeSync(fd);
  },
  'links, modes, times and syncs fail with the same codes': (fs, folder, print) => {
    const file = `${folder}/a`;
    fs.writeFileSync(file, 'text');
    for (const fail of [
      () => fs.linkSync(file, file),
      () => fs.linkSync(folder, `${file}b`),
      () => fs.linkSync(`${file}b`, `${file}c`),
      () => fs.chmodSync(`${file}b`, 0o600),
      () => fs.chmodSync(file, 'rw'),
      () => fs.chownSync(`${file}b`, -1, -1),
      () => fs.chownSync(file, -2, -1),
      () => fs.utimesSync(`${file}b`, 1, 1),
      () => fs.utimesSync(file, 'now', 1),
      () => fs.fsyncSync(1e9),
      () => fs.fdatasyncSync(1e9),
      () => fs.fchmodSync(1e9, 0o600),
      () => fs.truncateSync(file, 1.5),
      () => fs.openSync(file, fs.constants.O_DIRECTORY),
    ]) {
      try {
        fail();
        print('succeeds');
      } catch (error) {
        const { code, syscall } = error as NodeJS.ErrnoException;
        print(code, syscall);
      }
    }
  },
  'files and folders are synced in every style': async (fs, folder, print) => {
    const file = `${folder}/a`;
    fs.writeFileSync(file, 'text');
    for (const path of [file, folder]) {
      const handle = await fs.promises.open(path);
      print(fs.fsyncSync(handle.fd), fs.fdatasyncSync(handle.fd), await handle.datasync());
      print(await new Promise((done) => fs.fsync(handle.fd, done)));
      await handle.close();
    }
    print(await new Promise((done) => fs.fsync(1e9, (error) => done(error?.message))));
  },
  'writes are flushed on request': async (fs, folder, print) => {
    const file = `${folder}/a`;
    const options = { encoding: 'utf8', flush: true } as const;
    fs.writeFileSync(file, 'a', options);
    await fs.promises.appendFile(file, 'b', options);
    fs.writeFileSync(file, 'c', { flag: 'as' });
    const stream = fs.createWriteStream(file, { ...options, flags: 'a' }).end('d');
    await new Promise<void>((done) => stream.on('close', done));
    print(fs.readFileSync(file, 'utf8'));
  },
  'only one of several calls gets a lock': async (fs, folder, print) => {
    const takers = [
      () => fs.promises.mkdir(`${folder}/a`),
      () => fs.promises.writeFile(`${folder}/b`, '', { flag: 'wx' }),
    ];
    for (const take of takers) {
      const results = await Promise.allSettled([take(), take(), take()]);
      print(results.map((result) => (result.status === 'rejected' ? result.reason.code : 'locked')).sort());
    }
  },
  'an aborted call writes nothing': async (fs, folder, print) => {
    const signal = AbortSignal.abort();
    await fs.promises
      .writeFile(`${folder}/a`, 'text', { signal })
      .catch(({ name, code }) => print(name, code));
    print(fs.readdirSync(folder));
  },
  'an open file follows its renamed folder': (fs, folder, print) => {
    fs.mkdirSync(`${folder}/a`);
    const fd = fs.openSync(`${folder}/a/file`, 'w');
    fs.renameSync(`${folder}/a`, `${folder}/b`);
    fs.writeSync(fd, 'x', 3);
    fs.closeSync(fd);
    print(fs.readFileSync(`${folder}/b/file`, 'hex'), Buffer.isBuffer(fs.realpathSync(folder, 'buffer')));
  },
};

for (const [title, steps] of Object.entries(CASES))
  test(`as with Node's own fs, ${title}`, async (t) => {
    const { simulated, real } = await playSteps(t, steps);
    t.true(real.length > 0);
    t.deepEqual(simulated, real);
  });
