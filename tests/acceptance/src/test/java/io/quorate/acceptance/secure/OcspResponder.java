package io.quorate.acceptance.secure;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.bouncycastle.asn1.x509.AccessDescription;
import org.bouncycastle.asn1.x509.AuthorityInformationAccess;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateHolder;
import org.bouncycastle.cert.ocsp.BasicOCSPRespBuilder;
import org.bouncycastle.cert.ocsp.CertificateStatus;
import org.bouncycastle.cert.ocsp.OCSPException;
import org.bouncycastle.cert.ocsp.OCSPReq;
import org.bouncycastle.cert.ocsp.OCSPRespBuilder;
import org.bouncycastle.cert.ocsp.Req;
import org.bouncycastle.cert.ocsp.RespID;
import org.bouncycastle.cert.ocsp.RevokedStatus;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/// An OCSP responder on loopback.
final class OcspResponder implements AutoCloseable {
    private final Authority authority;
    private final HttpServer server;

    /// With the time of each revocation. Java ignores one that is later than the start of its check.
    private final Map<BigInteger, Date> revoked = new ConcurrentHashMap<>();

    OcspResponder(Authority authority) throws IOException {
        this.authority = authority;
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::answer);
        server.start();
    }

    /// Adds this responder's address to a certificate.
    CertificateBuilder namedIn(CertificateBuilder certificate) {
        String address = "http://127.0.0.1:" + server.getAddress().getPort() + "/";
        GeneralName name = new GeneralName(GeneralName.uniformResourceIdentifier, address);
        try {
            return certificate.addExtensionOctetString(
                    Extension.authorityInfoAccess.getId(),
                    false,
                    new AuthorityInformationAccess(AccessDescription.id_ad_ocsp, name).getEncoded());
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    void revoke(X509Bundle certificate) {
        revoked.put(certificate.getCertificate().getSerialNumber(), Date.from(Instant.now()));
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            // Short requests come by GET, encoded in the path.
            byte[] question = exchange.getRequestMethod().equals("GET")
                    ? Base64.getDecoder()
                            .decode(exchange.getRequestURI().getPath().substring(1))
                    : exchange.getRequestBody().readAllBytes();
            byte[] answer = answer(new OCSPReq(question));
            exchange.getResponseHeaders().set("Content-Type", "application/ocsp-response");
            exchange.sendResponseHeaders(200, answer.length);
            exchange.getResponseBody().write(answer);
        } catch (OCSPException | OperatorCreationException | GeneralSecurityException e) {
            throw new IOException(e);
        }
    }

    private byte[] answer(OCSPReq request)
            throws IOException, OCSPException, OperatorCreationException, GeneralSecurityException {
        X509Bundle root = authority.root();
        X509CertificateHolder own = new JcaX509CertificateHolder(root.getCertificate());
        BasicOCSPRespBuilder answer = new BasicOCSPRespBuilder(new RespID(own.getSubject()));
        Date now = Date.from(Instant.now());
        for (Req asked : request.getRequestList()) {
            Date revokedAt = revoked.get(asked.getCertID().getSerialNumber());
            answer.addResponse(
                    asked.getCertID(), revokedAt == null ? CertificateStatus.GOOD : new RevokedStatus(revokedAt));
        }
        var signer = new JcaContentSignerBuilder("SHA256withECDSA")
                .build(root.getKeyPair().getPrivate());
        return new OCSPRespBuilder()
                .build(OCSPRespBuilder.SUCCESSFUL, answer.build(signer, new X509CertificateHolder[] {own}, now))
                .getEncoded();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
