package io.quorate.test;

import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/// Translates calls into the text commands of `quorate test-server`, for servers in this or in a child process.
final class CommandSendingZk implements Zk {
    private final UnaryOperator<String> commands;
    private final Runnable onClose;

    /// Cached, so that it is still available after `close`.
    private final String connectString;

    CommandSendingZk(UnaryOperator<String> commands, Runnable onClose) {
        this.commands = commands;
        this.onClose = onClose;
        connectString = commands.apply("connect-string");
    }

    private String send(String command) {
        return commands.apply(command);
    }

    /// A time that overflows is sent as the largest one, which the command rejects.
    private static String argument(Duration time) {
        return TimeUnit.NANOSECONDS.convert(time) + "ns";
    }

    @Override
    public String connectString() {
        return connectString;
    }

    @Override
    public String connectString(int server) {
        return send("connect-string " + server);
    }

    @Override
    public String secureConnectString() {
        return send("secure-connect-string");
    }

    @Override
    public int serverOf(long sessionId) {
        return Integer.parseInt(send("server-of " + sessionId));
    }

    @Override
    public int leader() {
        return Integer.parseInt(send("leader"));
    }

    @Override
    public int follower() {
        return Integer.parseInt(send("follower"));
    }

    @Override
    public long seed() {
        return Long.parseLong(send("seed"));
    }

    @Override
    public void expire(long sessionId) {
        send("expire " + sessionId);
    }

    @Override
    public void drop(long sessionId) {
        send("drop " + sessionId);
    }

    @Override
    public void cutOff(long sessionId) {
        send("cut-off " + sessionId);
    }

    @Override
    public void blackHole(long sessionId) {
        send("black-hole " + sessionId);
    }

    @Override
    public void cutOffUnnoticed(long sessionId) {
        send("cut-off-unnoticed " + sessionId);
    }

    @Override
    public void delay(Duration delay) {
        send("delay " + argument(delay));
    }

    @Override
    public void lose(double probability) {
        send("lose " + probability);
    }

    @Override
    public void loseRequests(double probability) {
        send("lose-requests " + probability);
    }

    @Override
    public void loseNextWriteReply() {
        send("lose-next-write-reply");
    }

    @Override
    public void reorder(Duration maxDelay) {
        send("reorder " + argument(maxDelay));
    }

    @Override
    public void slowDisk(Duration flushTime) {
        send("slow-disk " + argument(flushTime));
    }

    @Override
    public void cut() {
        send("cut");
    }

    @Override
    public void heal() {
        send("heal");
    }

    @Override
    public void lag(int server) {
        send("lag " + server);
    }

    @Override
    public void kill(int server) {
        send("kill " + server);
    }

    @Override
    public void stop(int server) {
        send("stop " + server);
    }

    @Override
    public void restart(int server) {
        send("restart " + server);
    }

    @Override
    public void restart() {
        send("restart");
    }

    @Override
    public void reset() {
        send("reset");
    }

    @Override
    public void advance(Duration time) {
        send("advance " + argument(time));
    }

    @Override
    public void freeze() {
        send("freeze");
    }

    @Override
    public void partition(int... servers) {
        send(Arrays.stream(servers).mapToObj(String::valueOf).collect(Collectors.joining(" ", "partition ", "")));
    }

    @Override
    public void close() {
        onClose.run();
    }

    @Override
    public String toString() {
        return "Zk[" + connectString + "]";
    }
}
