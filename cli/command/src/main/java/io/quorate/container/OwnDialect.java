package io.quorate.container;

import static io.quorate.container.Table.fixed;

import io.quorate.command.CommandException;
import java.nio.file.Path;
import java.util.Map;

/// A container without any sign of another image. It has a mounted `zoo.cfg`, or runs a standalone server.
record OwnDialect(Container container) implements Dialect {
    private static final Table TABLE = Table.of(
            fixed("tickTime", "2000"),
            fixed("initLimit", "10"),
            fixed("syncLimit", "5"),
            fixed("autopurge.purgeInterval", "1"),
            fixed("clientPort", "2181"));

    @Override
    public String name() {
        return "quorate";
    }

    @Override
    public boolean knows(String variable) {
        return variable.equals("ZOO_MY_ID");
    }

    @Override
    public Layout layout() {
        Layout official = new OfficialDialect(container).layout();
        return new Layout(
                official.config(),
                official.data(),
                official.logs(),
                false,
                variables().direct("ZOO_LOG_DIR", OfficialDialect.IMAGE_LOG_DIR),
                official.user(),
                official.group());
    }

    /// A configuration under another name may list an ensemble.
    @Override
    public Map<String, String> keys() {
        Path config = Path.of(layout().config());
        String directory = String.valueOf(config.getParent());
        for (String name : container.names(directory)) {
            if (name.endsWith(".cfg") && !name.equals("zoo_sample.cfg") && !container.exists(config.toString())) {
                throw new CommandException(config + " does not exist, but " + directory + " has " + name
                        + ": rename that file, or pass its path as the container's argument.");
            }
        }
        return TABLE.translate(variables());
    }

    /// `zkServer.sh` writes `myid`.
    @Override
    public void prepare(String data, Launch launch) {}
}
