"""Usage: random-calls.py make|run FIRST COUNT

Makes a seeded sequence of file calls in the folder of each seed, and prints their results. `make` only creates the files of every
other seed, which thus come with the project.
Each start of `run` goes on with the next part of every sequence, and first creates the files if they are missing.
"""
import ctypes, errno, fcntl, os, random, struct, sys, zlib

libc = ctypes.CDLL(None, use_errno=True)
libc.mmap.restype = ctypes.c_long
libc.mmap.argtypes = [ctypes.c_long] * 6
libc.munmap.argtypes = [ctypes.c_long] * 2
libc.msync.argtypes = [ctypes.c_long] * 3
NAMES = ['a', 'a', 'a', 'b', 'c', 'd/a', 'd/a', 'd/b', 'e/a', 'l', 'm/a']
FOLDERS = ['.', 'd', 'd', 'e', 'm']
MODES = ['RDONLY'] * 4 + ['RDWR', 'RDWR CREAT', 'RDWR DSYNC', 'WRONLY APPEND CREAT', 'RDWR CREAT TRUNC']
CALLS = ('open ' * 7 + '''close dup read read pread pread write write pwrite pwrite end tell forkread map peek peek poke msync rename link
    symlink readlink unlink truncate ftruncate fallocate copy sendfile splice flock flock lockf ofdlock list fstat stat lstat same look
    fchmod fsync fdatasync opendir listfd openat lockdir renamedir mkdir rmdir''').split()
CALLS_PER_PART = [30, 10, 10]


def make(folder):
    os.makedirs(f'{folder}/d')
    for name in ['a', 'b', 'd/a']:
        with open(f'{folder}/{name}', 'wb') as file: file.write(random.Random(name).randbytes(6000))
    os.symlink('a', f'{folder}/l')
    os.symlink('d', f'{folder}/m')


def attempt(action):
    try: return action()
    except OSError as error: return errno.errorcode[error.errno]


def check(result):
    if result == -1: raise OSError(ctypes.get_errno(), '')
    return result


def run_in_child(action):
    if os.fork() == 0:
        try: action()
        except OSError as error: os._exit(error.errno)
        os._exit(0)
    return os.wait()[1]


def digest(data): return len(data), zlib.crc32(data)
def describe(status): return status.st_size, status.st_nlink, oct(status.st_mode)
def identify(status): return describe(status), status.st_dev, status.st_ino, status.st_mtime_ns, status.st_ctime_ns
def identify_all(names): return repr(sorted((name, attempt(lambda: identify(os.lstat(name)))) for name in names))


def make_call(call, dice, files, folders, maps):
    name, other, folder, mode = dice.choice(NAMES), dice.choice(NAMES), dice.choice(FOLDERS), dice.choice(MODES)
    at, size = dice.choice([0, 0, 100, 4090, 7000]), dice.choice([10, 500, 5000])
    data = dice.randbytes(1) * size
    fd, source, folder_fd = dice.choice(files or [900]), dice.choice(files or [900]), dice.choice(folders or [900])
    def get_access(): return fcntl.fcntl(fd, fcntl.F_GETFL) & os.O_ACCMODE
    match call:
        case 'open': files.append(os.open(name, sum(getattr(os, f'O_{flag}') for flag in mode.split()), 0o644))
        case 'close': os.close(fd); files.remove(fd)
        case 'dup': files.append(os.dup(fd))
        case 'read': return digest(os.read(fd, size))
        case 'pread': return digest(os.pread(fd, size, at))
        case 'write': return os.write(fd, data)
        case 'pwrite': return os.pwrite(fd, data, at)
        case 'end': return os.lseek(fd, 0, os.SEEK_END)
        case 'tell': return os.lseek(fd, 0, os.SEEK_CUR)
        case 'forkread': return run_in_child(lambda: os.read(fd, size))
        case 'map':
            is_writable = get_access() == os.O_RDWR
            maps.append((check(libc.mmap(0, 4096, 3 if is_writable else 1, 1, fd, 0)), is_writable, os.dup(fd)))
        case 'peek' | 'poke' if maps:
            address, is_writable, own = dice.choice(maps)
            length = min(4096, os.fstat(own).st_size)
            if call == 'poke' and is_writable: ctypes.memmove(address, data, min(size, length))
            return digest(ctypes.string_at(address, length))
        case 'msync' if maps: check(libc.msync(dice.choice(maps)[0] + at, 10, dice.randrange(8)))
        case 'rename': os.rename(name, other)
        case 'link': os.link(name, other)
        case 'symlink': os.symlink(name, other)
        case 'readlink': return os.readlink(name)
        case 'unlink': os.unlink(name)
        case 'truncate': os.truncate(name, at)
        case 'ftruncate': os.ftruncate(fd, at)
        case 'fallocate': os.posix_fallocate(fd, at, size)
        case 'copy' if not os.path.sameopenfile(fd, source): return os.copy_file_range(source, fd, size, dice.choice([0, None]), at or None)
        case 'sendfile' if not os.path.sameopenfile(fd, source): return os.sendfile(fd, source, at or None, size)
        case 'splice':
            reader, writer = os.pipe()
            os.write(writer, data)
            return os.splice(reader, fd, 4500, None, at or None)
        case 'flock': fcntl.flock(fd, dice.choice([fcntl.LOCK_EX, fcntl.LOCK_SH]) | fcntl.LOCK_NB)
        case 'lockf':
            fcntl.lockf(fd, fcntl.LOCK_SH | fcntl.LOCK_NB)
            return run_in_child(lambda: fcntl.lockf(os.open(name, os.O_RDWR), fcntl.LOCK_EX | fcntl.LOCK_NB))
        case 'ofdlock': fcntl.fcntl(fd, fcntl.F_OFD_SETLK, struct.pack('hhqqq', get_access() != os.O_RDONLY, 0, 0, 0, 0))
        case 'list': return sorted(os.listdir(folder))
        case 'fstat': return describe(os.fstat(fd))
        case 'stat': return describe(os.stat(name))
        case 'lstat': return describe(os.lstat(name))
        case 'same': return os.path.samestat(os.fstat(fd), os.stat(name))
        case 'look':
            before = identify_all([name, folder])
            os.close(os.open(name, os.O_RDONLY))
            return identify_all([name, folder]) == before
        case 'fchmod': os.fchmod(fd, 0o600)
        case 'fsync': os.fsync(fd)
        case 'fdatasync': os.fdatasync(fd)
        case 'opendir': folders.append(os.open(folder, os.O_RDONLY))
        case 'listfd': return sorted(os.listdir(folder_fd))
        case 'openat': files.append(os.open('a', os.O_RDONLY, dir_fd=folder_fd))
        case 'lockdir': fcntl.flock(os.open(folder, os.O_RDONLY), fcntl.LOCK_EX | fcntl.LOCK_NB)
        case 'renamedir': os.rename(*dice.choice(['de', 'ed']))
        case 'mkdir': os.mkdir(folder)
        case 'rmdir': os.rmdir(dice.choice('de'))


def run(seed, part, last_state, states):
    os.chdir(str(seed))
    dice, opened, names = random.Random(f'{seed} {part}'), ([], [], []), ['.', 'a', 'c', 'd', 'd/a', 'l']
    log = [f'kept={identify_all(reversed(names)) == last_state}'] if part > 0 else []
    for call in ['open', 'open'] + dice.choices(CALLS, k=CALLS_PER_PART[part] - 2):
        log.append(f'{call}={attempt(lambda: make_call(call, dice, *opened))}')
    if part + 1 < len(CALLS_PER_PART): print(identify_all(names), file=states, flush=True)
    else: log += [attempt(lambda: digest(os.read(os.open(name, os.O_RDONLY), 1 << 20))) for name in sorted(set(NAMES))]
    print(seed, part, *log, flush=True)
    for address, _, _ in opened[2]: libc.munmap(address, 4096)
    os.closerange(states.fileno() + 1, 200)
    os.chdir('..')


os.umask(0o022)
seeds = range(int(sys.argv[2]), int(sys.argv[2]) + int(sys.argv[3]))
for seed in seeds[::2] if sys.argv[1] == 'make' else seeds:
    if not os.path.exists(str(seed)): make(seed)
if sys.argv[1] == 'run':
    with open('states', 'a+') as states:
        states.seek(0)
        lines = states.read().splitlines()
        for index, seed in enumerate(seeds):
            run(seed, len(lines) // len(seeds), lines and lines[index - len(seeds)], states)
