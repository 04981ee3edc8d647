package dev.weir.meta.oidc;

import com.nimbusds.jose.EncryptionMethod;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWEAlgorithm;
import com.nimbusds.jose.JWEHeader;
import com.nimbusds.jose.crypto.DirectDecrypter;
import com.nimbusds.jose.crypto.DirectEncrypter;
import com.nimbusds.jwt.EncryptedJWT;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.oauth2.sdk.token.RefreshToken;
import dev.weir.contracts.meta.v1.OidcSettings;
import dev.weir.meta.access.Tokens;
import java.text.ParseException;
import java.util.Optional;

/**
 * Encrypts refresh tokens for storage. The key is derived from the client secret, which no backup
 * of the catalog contains, and from the issuer, so that no other provider receives a token.
 */
record RefreshTokenCipher(IdentityProvider provider) {
  private static final String TOKEN_CLAIM = "refresh_token";

  /** A refresh token, and the subject of the ID token that was issued with it. */
  record Grant(String subject, RefreshToken token) {
    @Override
    public String toString() {
      return "Grant[subject=" + subject + "]";
    }
  }

  String seal(Grant grant) {
    EncryptedJWT sealed =
        new EncryptedJWT(
            new JWEHeader(JWEAlgorithm.DIR, EncryptionMethod.A256GCM),
            new JWTClaimsSet.Builder()
                .subject(grant.subject())
                .claim(TOKEN_CLAIM, grant.token().getValue())
                .build());
    try {
      sealed.encrypt(new DirectEncrypter(loadKey()));
    } catch (JOSEException e) {
      throw new IllegalStateException("AES-GCM is not available in this JVM", e);
    }
    return sealed.serialize();
  }

  /** Returns empty if the issuer, the client or its secret has changed. */
  Optional<Grant> open(String text) {
    try {
      EncryptedJWT sealed = EncryptedJWT.parse(text);
      sealed.decrypt(new DirectDecrypter(loadKey()));
      JWTClaimsSet claims = sealed.getJWTClaimsSet();
      return Optional.of(
          new Grant(claims.getSubject(), new RefreshToken(claims.getStringClaim(TOKEN_CLAIM))));
    } catch (ParseException | JOSEException otherKey) {
      return Optional.empty();
    }
  }

  private byte[] loadKey() {
    OidcSettings settings = provider.settings();
    String secret = provider.http().secret("clientSecretRef", settings.getClientSecret());
    return Tokens.hash(
        String.join("\n", TOKEN_CLAIM, settings.getIssuerUrl(), settings.getClientId(), secret));
  }
}
