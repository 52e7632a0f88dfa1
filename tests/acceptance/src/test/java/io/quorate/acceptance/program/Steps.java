package io.quorate.acceptance.program;

/// Uses the features that one version of the client added.
interface Steps {
    void take(Application application) throws Exception;
}
