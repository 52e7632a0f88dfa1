package io.quorate.storage;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Passes each operation to another disk. A view of a disk overrides the operations that it changes.
public abstract class ForwardingDisk implements Disk {
    private final Disk disk;

    protected ForwardingDisk(Disk disk) {
        this.disk = disk;
    }

    @Override
    public boolean exists(Path path) throws IOException {
        return disk.exists(path);
    }

    @Override
    public List<String> list(Path directory) throws IOException {
        return disk.list(directory);
    }

    @Override
    public void createDirectories(Path directory) throws IOException {
        disk.createDirectories(directory);
    }

    @Override
    public long size(Path file) throws IOException {
        return disk.size(file);
    }

    @Override
    public long inode(Path file) throws IOException {
        return disk.inode(file);
    }

    @Override
    public boolean isPlacedAfter(Path file, Path reference) throws IOException {
        return disk.isPlacedAfter(file, reference);
    }

    @Override
    public boolean isShared(Path file) throws IOException {
        return disk.isShared(file);
    }

    @Override
    public long freeBytes(Path directory) {
        return disk.freeBytes(directory);
    }

    @Override
    public InputStream read(Path file, long offset) throws IOException {
        return disk.read(file, offset);
    }

    @Override
    public Output create(Path file) throws IOException {
        return disk.create(file);
    }

    @Override
    public Output createLog(Path file) throws IOException {
        return disk.createLog(file);
    }

    @Override
    public void copyAccess(Path model, Path file) {
        disk.copyAccess(model, file);
    }

    @Override
    public Output open(Path file, long offset) throws IOException {
        return disk.open(file, offset);
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        disk.rename(from, to);
    }

    @Override
    public void delete(Path file) throws IOException {
        disk.delete(file);
    }

    @Override
    public void syncDirectory(Path directory) throws IOException {
        disk.syncDirectory(directory);
    }

    @Override
    public @Nullable Closeable lock(Path file) throws IOException {
        return disk.lock(file);
    }
}
