package io.quorate.container;

/// The paths and the user of a dialect.
///
/// @param logs the directory of the txn log
/// @param logsAreChosen whether a variable names `logs`; otherwise [LogPlacement] may prefer `data`
/// @param messages the directory of the audit log
/// @param user runs the server in a container that is started as root
record Layout(String config, String data, String logs, boolean logsAreChosen, String messages, int user, int group) {}
