package io.quorate.shell.format;

import io.quorate.client.Failure;
import io.quorate.client.RequestException;
import io.quorate.command.ClientConfiguration;

/// The error messages for failed requests.
public final class FailureText {
    /// Servers accept every password for `digest`, so a typing error shows only as a missing permission.
    public static final String LOGIN_ADVICE =
            "Log in with `addauth digest USER:PASSWORD`. If you have, check the password.";

    private FailureText() {}

    /// As ZooKeeper's command line has them. Scripts match them, including the blanks before colons.
    public static String forZkCli(RequestException e) {
        String message = String.valueOf(e.getMessage());
        Failure failure = e.failure();
        if (failure == null) {
            return message;
        }
        String path = e.path();
        return switch (failure) {
            case SESSION_CLOSED_REQUIRE_AUTH ->
                message + System.lineSeparator() + ClientConfiguration.AUTHENTICATION_ADVICE;
            case NO_NODE -> "Node does not exist: " + path;
            case NO_CHILDREN_FOR_EPHEMERALS -> "Ephemerals cannot have children: " + path;
            case NODE_EXISTS -> "Node already exists: " + path;
            case NOT_EMPTY -> "Node not empty: " + path;
            case NOT_READ_ONLY -> "Not a read-only call: " + path;
            case INVALID_ACL -> "Acl is not valid : " + path;
            case NO_AUTH -> "Insufficient permission : " + path;
            case BAD_ARGUMENTS -> "Arguments are not valid : " + path;
            case BAD_VERSION -> "version No is not valid : " + path;
            case QUOTA_EXCEEDED -> "Quota has exceeded : " + path;
            case RECONFIG_IN_PROGRESS -> "Another reconfiguration is in progress; try again when it is done.";
            case NEW_CONFIG_NO_QUORUM ->
                "No quorum of the new configuration is connected and up to date with the leader; start its servers"
                        + " and try again.";
            default -> message;
        };
    }

    /// For `quorate shell`: what happened, to which znode, and what to do.
    public static String of(RequestException e) {
        Failure failure = e.failure();
        if (failure == null) {
            return String.valueOf(e.getMessage());
        }
        String path = e.path() == null ? "the request" : e.path();
        String detail = e.detail() == null ? "" : " (" + e.detail() + ")";
        return switch (failure) {
            case NO_NODE ->
                path.equals("/")
                        ? "The chroot of the connect string does not exist."
                        : "There is no znode " + path + ".";
            case NODE_EXISTS -> path + " exists already. `set` changes its data.";
            case NOT_EMPTY -> path + " has children. `rm -r` deletes them too.";
            case NO_CHILDREN_FOR_EPHEMERALS -> "The parent of " + path + " is ephemeral and cannot have children.";
            case NO_AUTH -> "No permission for " + path + ". `getAcl` shows who has it. " + LOGIN_ADVICE;
            case BAD_VERSION -> path + " has another version. `stat` shows the current one.";
            case NOT_READ_ONLY -> "The server is read-only, as it has no quorum. Nothing was changed.";
            case INVALID_ACL ->
                "The server rejects the ACL for " + path
                        + ". An example: world:anyone:cdrwa. The scheme auth needs a login: `addauth digest USER:PASSWORD`.";
            case BAD_ARGUMENTS ->
                e.detail() == null
                        ? "The server rejects the arguments for " + path + "."
                        : "The server rejects the arguments for " + path + detail
                                + ". `quorate doctor --server HOST:PORT` tells whether they are, and which server sets it.";
            case QUOTA_EXCEEDED -> "This would exceed the quota for " + path + ". `listquota` shows it.";
            case UNIMPLEMENTED -> "The server does not support this request, or does not allow it.";
            case CONNECTION_LOSS ->
                "The connection was lost before the server replied" + detail
                        + ". If this was a change, check whether it was applied.";
            case REQUEST_TIMEOUT -> "No reply in time" + detail + ".";
            case SESSION_EXPIRED -> "The session has ended" + detail + ". The next command opens a new one.";
            case SESSION_CLOSED_REQUIRE_AUTH -> ClientConfiguration.AUTHENTICATION_ADVICE;
            case AUTH_FAILED ->
                "The server rejects the credentials and has closed the session. `connect` opens a new one.";
            case RECONFIG_DISABLED -> "The servers do not allow this. Set reconfigEnabled=true in their configuration.";
            case NO_WATCHER -> "There is no such watch on " + path + ".";
            case THROTTLED_OP -> "The server is overloaded and has rejected the request. Try again later.";
            case RECONFIG_IN_PROGRESS, NEW_CONFIG_NO_QUORUM -> forZkCli(e);
            case SYSTEM_ERROR,
                    RUNTIME_INCONSISTENCY,
                    DATA_INCONSISTENCY,
                    MARSHALLING_ERROR,
                    OPERATION_TIMEOUT,
                    INVALID_CALLBACK,
                    SESSION_MOVED,
                    EPHEMERAL_ON_LOCAL_SESSION -> String.valueOf(e.getMessage());
        };
    }
}
