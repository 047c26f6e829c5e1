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
};

for (const [title, steps] of Object.entries(CASES))
  test(`as with Node's own fs, ${title}`, async (t) => {
    const { simulated, real } = await playSteps(t, steps);
    t.true(real.length > 0);
    t.deepEqual(simulated, real);
  });
